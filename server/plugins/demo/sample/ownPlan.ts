/** A demonstration on the user's plan. Whatever is invented says so in its own words. */
import { inLanguages } from '#shared/documents/papers/words.ts'
import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import type { PlanContent } from '#shared/reading/inputs/planJson.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import type { DateSpan } from '#shared/record/progress/baseline.ts'
import { MAX_FIGURE, type ReportContent } from '#shared/record/progress/events.ts'
import { INVENTED_NOTE } from '#shared/plugins/year/progress/invented.ts'
import type { Progress } from '#shared/plugins/year/progress/rollUp.ts'
import type { GoalProgress, ProgressRow } from '#shared/plugins/year/progress/rows.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import { cleanName } from '../../../features/people/names.ts'
import { GUESTS, type SampleReport, type DemoScript } from './script.ts'

const WORDS = inLanguages({
  'zh-Hans': {
    mark: '（示例）',
    union: '工会',
    meetings: { plan: '委员会会议', summary: '委员会年终会议', place: '会议室' },
    comments: [
      ['这一条由谁牵头？', '会后明确分工，向大家公布。'],
      ['建议先听听一线职工的意见。', '实施前安排一次座谈。'],
    ],
    honour: '优秀组织奖',
    postponed: '场地未能落实',
    unplanned: '参加上级工会的趣味运动会',
  },
  'zh-Hant': {
    mark: '（範例）',
    union: '工會',
    meetings: { plan: '委員會會議', summary: '委員會年終會議', place: '會議室' },
    comments: [
      ['這一條由誰負責？', '會後確定分工，向大家公布。'],
      ['建議先聽聽一線職工的意見。', '實施前安排一次座談。'],
    ],
    honour: '優秀組織獎',
    postponed: '場地未能落實',
    unplanned: '參加上級工會的趣味運動會',
  },
  en: {
    mark: ' (sample)',
    union: 'Union',
    meetings: {
      plan: 'the committee meeting',
      summary: 'the year-end committee meeting',
      place: 'the meeting room',
    },
    comments: [
      ['Who will lead this?', 'We will name someone after the meeting.'],
      ['Please ask the staff first.', 'We will hold a discussion before it starts.'],
    ],
    honour: 'Award for organisation',
    postponed: 'No venue was available',
    unplanned: 'Take part in the federation’s sports day',
  },
})

/** Work that people attend and that costs money. */
const GATHERING =
  /[赛賽游遊]|活[动動]|[讲講]座|培[训訓]|[联聯][欢歡谊誼]|座[谈談]|contest|training|outing|party/iu
const POSTPONED_ROW = 5
const UNITS = 12
const QUOTE_LENGTH = 12

const named = (role: string): string[] => GUESTS.filter((one) => one.role === role).map(({ name }) => name)

/** The day at this share of a span. */
function dayIn({ first, last }: DateSpan, share: number): string {
  const days = Math.round(((Date.parse(last) - Date.parse(first)) / DAY_MS) * share)
  return new Date(Date.parse(first) + days * DAY_MS).toISOString().slice(0, 10)
}

/** A result that meets the goal. */
function resultOf({ measure, comparator, value }: GoalProgress): Partial<ReportContent> {
  if (measure === 'rating') return { rating: 'met' }
  if (measure === 'units') return { value: UNITS, outOf: UNITS }
  return { value: comparator === 'zero' ? 0 : Math.min(Math.abs(value ?? 0), MAX_FIGURE) }
}

function inventYear({ baseline, rows, budget }: Progress, isOver: boolean): ReturnType<DemoScript['year']> {
  const words = WORDS[baseline.lang]
  const note = INVENTED_NOTE[baseline.lang]
  const members = named('member')
  const reportOn = (row: ProgressRow, index: number): ReportContent => {
    const { key, goal, kind, span, title } = row
    if (goal !== null) return { date: dayIn(baseline.span, 0.95), goal: key, note, ...resultOf(goal) }
    const date =
      kind === 'standing'
        ? dayIn(baseline.span, 0.95)
        : span
          ? dayIn(span, 0.5)
          : dayIn(baseline.span, (index + 1) / (rows.length + 1))
    if (index === POSTPONED_ROW && kind === 'monthly')
      return { date, work: key, status: 'postponed', note: words.postponed + words.mark }
    const attended = GATHERING.test(title) && {
      participants: 20 + ((index * 17) % 60),
      spent: 300 + ((index * 7) % 12) * 100,
    }
    return { date, work: key, status: 'done', note, ...attended }
  }
  const unplanned: ReportContent = {
    date: dayIn(baseline.span, 0.4),
    adds: { title: words.unplanned + words.mark, section: null, unplanned: true },
    status: 'done',
    note,
    participants: 24,
    honour: words.honour + words.mark,
    spent: 900,
  }
  const all = [...rows.map(reportOn), unplanned]
  // An open year leaves its last third to the visitor.
  const reports = all
    .filter(({ date }) => isOver || date <= dayIn(baseline.span, 2 / 3))
    .toSorted((a, b) => a.date.localeCompare(b.date))
    .map((content, index): SampleReport => ({ ...content, by: members[index % members.length] ?? '' }))
  const rounded = Math.ceil(sum(all.map(({ spent }) => spent)) / 1_000) * 1_000
  return { budget: budget.planned === null ? rounded : null, reports }
}

export function ownPlan({ front, ...rest }: PlanContent, isOver: boolean): DemoScript {
  const { lang, organisation } = readPlan(front, rest.blocks)
  const words = WORDS[lang]
  const lines = rest.blocks.filter(({ text }) => text.trim() !== '')
  const body = lines.filter(({ kind, text }) => kind !== 'heading' && text.length > QUOTE_LENGTH)
  const quotable = body.length > 0 ? body : lines
  return {
    committee: cleanName((organisation ?? words.union) + words.mark) ?? words.union + words.mark,
    // An exported summary would stay one, and have no year of its own.
    content: { ...rest, front: { ...front, summary: undefined } },
    meetings: words.meetings,
    comments: words.comments.map(([text = '', answer = ''], index) => {
      const line = quotable[Math.floor((quotable.length * (index + 1)) / 3)]?.text.trim() ?? ''
      const quote = Array.from(line).slice(0, QUOTE_LENGTH).join('')
      return {
        by: named('delegate')[index] ?? '',
        quote,
        text: text + words.mark,
        answer: answer + words.mark,
      }
    }),
    year: (progress) => inventYear(progress, isOver),
  }
}
