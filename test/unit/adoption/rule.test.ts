import { readFileSync } from 'node:fs'
import { parse } from 'csv-parse/sync'
import { expect, test } from 'vitest'
import { PRESET_IDS, type PresetId, presetOf, PRESETS } from '#shared/record/adoption/presets.ts'
import { evaluate, needed, VotingRule } from '#shared/record/adoption/rule.ts'

type Share = 'moreThanHalf' | 'half' | 'twoThirds'

const table = parse<Record<Share, number>>(
  readFileSync(new URL('../../fixtures/adoption/thresholds.csv', import.meta.url)),
  { columns: true, cast: true, comment: '#' },
)
const lookUp = (share: Share, people: number): number => table[people - 1]?.[share] ?? Infinity

const SHARE_PRESETS = PRESET_IDS.filter((id) => id !== 'votes-cast')

const WORDING: Record<
  Exclude<PresetId, 'votes-cast'>,
  [attendance: Share, passing: Share, of: 'all' | 'present']
> = {
  committee: ['moreThanHalf', 'moreThanHalf', 'all'],
  school: ['twoThirds', 'moreThanHalf', 'all'],
  congress: ['twoThirds', 'moreThanHalf', 'all'],
  'congress-shanghai': ['twoThirds', 'half', 'all'],
  residents: ['moreThanHalf', 'moreThanHalf', 'present'],
  'village-representatives': ['twoThirds', 'moreThanHalf', 'present'],
}

test.each(SHARE_PRESETS)('[V1] %s matches the independent table for every count up to 60 members', (id) => {
  const [attendance, passing, of] = WORDING[id]
  const rule = VotingRule.parse(PRESETS[id].rule)
  const wrong = []
  for (let eligible = 1; eligible <= 60; eligible++)
    for (let present = 0; present <= eligible; present++)
      for (let yes = 0; yes <= present; yes++) {
        const passes = yes >= lookUp(passing, of === 'all' ? eligible : present) ? 'adopted' : 'rejected'
        const expected = present >= lookUp(attendance, eligible) ? passes : 'no-quorum'
        const result = evaluate(rule, { eligible, present, yes, no: 0, abstain: present - yes, invalid: 0 })
        if (result.outcome !== expected) wrong.push(result)
      }
  expect(wrong).toEqual([])
})

test.each([
  [2, 3, false, 9, 6],
  [2, 3, true, 9, 7],
  [7, 100, false, 100, 7],
  [1, 1, false, 5, 5],
  [0, 1, false, 5, 1],
  [1, 2, false, 0, 1],
])('[V1] %i/%i (strict: %s) of %i needs %i', (numerator, denominator, strict, base, expected) => {
  expect(needed({ numerator, denominator, strict }, base)).toBe(expected)
})

test.each([{ numerator: 0 }, { numerator: 2 }, { numerator: 0.5 }, { denominator: 0 }])(
  'rejects a passing share with %o',
  (change) => {
    const { rule } = PRESETS.committee
    expect(VotingRule.safeParse({ ...rule, passing: { ...rule.passing, ...change } }).success).toBe(false)
  },
)

test('an edited rule no longer cites its preset', () => {
  expect(PRESET_IDS.map((id) => presetOf(PRESETS[id].rule))).toEqual(PRESET_IDS)
  expect(presetOf({ ...PRESETS['congress-shanghai'].rule, secret: false })).toBeNull()
  expect(presetOf({ ...PRESETS.congress.rule, secret: false })).toBe('school')
  expect(presetOf(PRESETS.congress.rule, 'teachers')).toBe('school')
  expect(PRESETS.school.source).toBeNull()
})
