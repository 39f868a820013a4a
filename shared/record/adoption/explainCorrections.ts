/** Corrections in words, for screens, files and the public page. */
import { formatDate } from '#shared/plan/calendar/formatDate.ts'
import type { Plan } from '#shared/plan/plan.ts'
import {
  correctedMeetingFields,
  type MeetingCorrection,
  type MeetingRecord,
  type Reopening,
} from './corrections.ts'

type Field = keyof MeetingRecord

const SIMPLIFIED = {
  fields: {
    date: '会议日期',
    meeting: '会议名称',
    eligible: '应到人数',
    present: '实到人数',
    yes: '同意票',
    no: '反对票',
    abstain: '弃权票',
    invalid: '无效票',
  } satisfies Record<Field, string>,
  change: (field: string, before: string, after: string) => `${field}原记“${before}”，更正为“${after}”`,
  line: (day: string, changes: string[], reason: string) =>
    `${day}更正：${changes.join('；')}。原因：${reason}`,
  reopened: (day: string, reason: string) => `${day}更正：本年度原已结束，现重新开放。原因：${reason}`,
  void: '通过无效',
  voided: '更正后的表决结果未达到通过条件，原“通过”无效。',
}

export const CORRECTION_WORDS: Record<Plan['lang'], typeof SIMPLIFIED> = {
  'zh-Hans': SIMPLIFIED,
  'zh-Hant': {
    fields: {
      date: '會議日期',
      meeting: '會議名稱',
      eligible: '應到人數',
      present: '實到人數',
      yes: '同意票',
      no: '反對票',
      abstain: '棄權票',
      invalid: '無效票',
    },
    change: (field, before, after) => `${field}原記「${before}」，更正為「${after}」`,
    line: SIMPLIFIED.line,
    reopened: (day, reason) => `${day}更正：本年度原已結束，現重新開放。原因：${reason}`,
    void: '通過無效',
    voided: '更正後的表決結果未達通過條件，原「通過」無效。',
  },
  en: {
    fields: {
      date: 'date',
      meeting: 'meeting',
      eligible: 'eligible',
      present: 'present',
      yes: 'votes for',
      no: 'votes against',
      abstain: 'abstentions',
      invalid: 'invalid ballots',
    },
    change: (field, before, after) => `${field} from “${before}” to “${after}”`,
    line: (day, changes, reason) => `Corrected on ${day}: ${changes.join('; ')}. Reason: ${reason}`,
    reopened: (day, reason) => `Corrected on ${day}: the closed year is open again. Reason: ${reason}`,
    void: 'Adoption void',
    voided: 'The corrected tally fails the rule, so the adoption is void.',
  },
}

export const oneLine = (text: string): string => text.replace(/[\s\p{Cc}]+/gu, ' ')

/** The original values, the new ones and the reason. shared/reading/inputs/exportMarks.ts recognizes it. */
function correctionLine(
  { on, reason, before, after }: MeetingCorrection,
  lang: Plan['lang'],
  locale?: string,
): string {
  const words = CORRECTION_WORDS[lang]
  const value = (record: MeetingRecord, field: Field): string =>
    field === 'date' ? formatDate(record.date, lang, locale) : String(record[field])
  const changes = correctedMeetingFields(before, after).map((field) =>
    words.change(words.fields[field], value(before, field), value(after, field)),
  )
  return oneLine(words.line(formatDate(on, lang, locale), changes, reason))
}

export const correctionLines = (
  { corrections = [] }: { corrections?: readonly MeetingCorrection[] | undefined },
  lang: Plan['lang'],
  locale?: string,
): string[] => corrections.map((correction) => correctionLine(correction, lang, locale))

export const reopeningLine = ({ on, reason }: Reopening, lang: Plan['lang'], locale?: string): string =>
  oneLine(CORRECTION_WORDS[lang].reopened(formatDate(on, lang, locale), reason))
