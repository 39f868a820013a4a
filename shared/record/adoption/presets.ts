import { canonical } from '../journal.ts'
import type { MeetingBody } from './events.ts'
import { quorumOf, type VotingRule, type Threshold } from './rule.ts'

const MORE_THAN_HALF: Threshold = { numerator: 1, denominator: 2, strict: true }
const HALF: Threshold = { numerator: 1, denominator: 2, strict: false }
const TWO_THIRDS: Threshold = { numerator: 2, denominator: 3, strict: false }

const OPEN_VOTE = { secret: false, noticeDays: 0, publicityDays: 15 }
const CONGRESS = { attendance: TWO_THIRDS, secret: true, noticeDays: 7, publicityDays: 15 }

export const PRESET_IDS = [
  'committee',
  'school',
  'congress',
  'congress-shanghai',
  'residents',
  'village-representatives',
  'votes-cast',
] as const
export type PresetId = (typeof PRESET_IDS)[number]

/** `source` cites where the two thresholds come from. Null means that no regulation sets them. */
export const PRESETS: Record<PresetId, { rule: VotingRule; source: string | null }> = {
  committee: {
    rule: { ...OPEN_VOTE, attendance: MORE_THAN_HALF, passing: { ...MORE_THAN_HALF, base: 'eligible' } },
    source: null,
  },
  school: {
    rule: { ...CONGRESS, secret: false, passing: { ...MORE_THAN_HALF, base: 'eligible' } },
    source: null,
  },
  congress: {
    rule: { ...CONGRESS, passing: { ...MORE_THAN_HALF, base: 'eligible' } },
    source: '《浙江省企业民主管理条例》第十五条',
  },
  'congress-shanghai': {
    rule: { ...CONGRESS, passing: { ...HALF, base: 'eligible' } },
    source: '《上海市职工代表大会条例》第二十八条、第三十一条',
  },
  residents: {
    rule: { ...OPEN_VOTE, attendance: MORE_THAN_HALF, passing: { ...MORE_THAN_HALF, base: 'present' } },
    source: '《城市居民委员会组织法》（2018年）第九条、《村民委员会组织法》（2018年）第二十二条',
  },
  'village-representatives': {
    rule: { ...OPEN_VOTE, attendance: TWO_THIRDS, passing: { ...MORE_THAN_HALF, base: 'present' } },
    source: '《村民委员会组织法》（2018年）第二十六条',
  },
  'votes-cast': {
    rule: { ...OPEN_VOTE, attendance: quorumOf(null), passing: { ...MORE_THAN_HALF, base: 'cast' } },
    source: null,
  },
}

/** A quorum in people matches a preset whatever its number. */
const shares = ({ attendance, passing }: VotingRule): string =>
  canonical([{ ...attendance, people: undefined }, passing])

/**
 * The preset that a rule matches, so that an edited rule never cites a source. The regulations on congresses ask for
 * a secret ballot, and only a workers' congress falls under the one for enterprises.
 */
export function presetOf(rule: VotingRule, body: MeetingBody = 'workers'): PresetId | null {
  const matches = PRESET_IDS.filter((id) => shares(PRESETS[id].rule) === shares(rule))
  if (body !== 'workers' && matches.includes('school')) return 'school'
  return matches.find((id) => PRESETS[id].rule.secret === rule.secret) ?? null
}
