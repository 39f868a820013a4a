import { monthOf, yearOf } from '#shared/plan/calendar/days.ts'
import { ENGLISH_MONTHS } from '#shared/plan/lang.ts'
import type { SummaryWords } from './zh-Hans.ts'

const month = (index: number, withYear: boolean): string =>
  `${ENGLISH_MONTHS[monthOf(index) - 1]}${withYear ? ` ${yearOf(index)}` : ''}`

export const EN: SummaryWords = {
  stop: '.',
  space: ' ',
  list: (parts) => parts.join('; '),
  point: () => '',
  items: String,
  times: (count) => (count === 1 ? 'once' : `${count} times`),
  points: String,
  attendances: String,
  month,
  date: (index, day) => `${day} ${month(index, true)}`,
  year: (year, isHalf) => `${isHalf ? 'the first half of ' : ''}${year}`,
  thisTerm: 'this term',
  range: (from, to) => `${from}–${to}`,
  incidentUnit: '',

  title: { 'year-end': 'Year-End Summary', 'half-year': 'Half-Year Summary', interim: 'Interim Summary' },
  invented: 'This summary was drafted from invented reports, as a demonstration. Do not hand it in.',
  opening: (author, period) =>
    `This is an account of ${author ? `the work of ${author}` : 'our work'} in ${period}.`,
  honours: (names) => `Honours received: ${names}`,
  theme: {
    work: 'Main work',
    goals: 'Goals',
    schedule: 'Scheduled work',
    standing: 'Regular work',
    other: 'Other work',
  },
  quarter: (index, year) =>
    `${['First', 'Second', 'Third', 'Fourth'][index]} quarter${year ? ` of ${year}` : ''}`,
  common: {
    ideology: 'Campaigns',
    democracy: 'Members’ voice',
    rights: 'Rights at work',
    care: 'Welfare',
    skills: 'Learning and training',
    recreation: 'Social and sporting life',
    women: 'Women members',
    organisation: 'Running the committee',
  },
  listed: {
    done: (names) => `We completed: ${names}`,
    'under-way': (names) => `Under way: ${names}`,
    postponed: (names) => `Postponed: ${names}`,
    cancelled: (names) => `Cancelled: ${names}`,
    'not-started': (names) => `Not started: ${names}`,
  },
  moreDone: (names) => `We also completed: ${names}`,
  doneSoFar: (name, times) => `${name} (done ${times})`,
  alsoDone: (times) => `This was done${times && ` ${times}`}.`,
  closing: { shortcomings: 'Shortcomings', priorities: 'Next steps', both: 'Shortcomings and next steps' },
  shortcomings: 'Our work fell short as follows: ',
  priorities: 'Our next priorities: ',

  table: {
    attachment: 'Appendix',
    title: 'The work in figures',
    notice: 'Appendix: The work in figures',
    header: ['Subject', 'Planned', 'Actual'],
    monthly: 'Monthly items',
    standing: 'Standing arrangements',
    measure: 'Measures',
    unplanned: 'Work beyond the plan',
    done: (count) => `${count} done`,
    participants: 'Attendance, where counted',
    changes: ['Work that was changed', 'Kind', 'Change'],
    money: 'Spending',
    left: 'Left over',
    over: 'Overspent',
    self: 'Our own score',
    review: 'The reviewer’s score',
  },
  partlyScored: ' (some items are not scored yet)',

  legacy: {
    against: {
      reached: (target) => `meeting the target of ${target}`,
      exceeded: (target) => `above the target of ${target}`,
      missed: (target) => `short of the target of ${target}`,
      pending: (target) => `toward the target of ${target}`,
      within: (target) => `within the limit of ${target}`,
      over: (target) => `over the limit of ${target}`,
    },
    exactly: 'as planned',
    doneCount: (done) => String(done),
    rating: {
      met: 'was met',
      'mostly-met': 'was mostly met',
      'not-met': 'was not met',
      holding: 'has been met so far',
    },
    left: (amount) => `leaving ${amount}`,
    over: (amount) => `an overspend of ${amount}`,
    percentagePoints: 'percentage points',
    postponedTo: (time) => `was postponed to ${time}`,
  },
}
