import { describe, expect, test, vi } from 'vitest'
import { check } from '#shared/plan/check/check.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { LANGUAGES } from '../../../client/i18n/language.ts'
import { readTemplate } from '../../../client/features/reuse/templates/templates.ts'
import { testId } from '../../harness/ids.ts'

const screen = vi.hoisted(() => {
  const chosen = { language: 'zh-Hans' }
  vi.stubGlobal('localStorage', { getItem: () => null, setItem: () => undefined })
  return chosen
})
vi.mock(import('../../../client/i18n/language.ts'), async (original) => ({
  ...(await original()),
  currentLanguage: () => LANGUAGES.find((one) => one === screen.language) ?? 'en',
}))

const today = new Date(2026, 10, 21)

describe.each(['zh-Hans', 'zh-Hant', 'en'])('the templates in %s', (language) => {
  test.each(['school', 'company', 'street', 'congress', 'house', 'sample'] as const)(
    '%s parses fully: year, goals and schedule, with no plain paragraph among them',
    (name) => {
      screen.language = language
      const { front, blocks } = readTemplate(name, today)
      const plan = readPlan(front, blocks)
      expect(plan.lang).toBe(language)
      expect(plan.period.from).toMatch(/^2027-/)
      expect(plan.goals.filter(({ source }) => source === 'block').length).toBeGreaterThan(1)
      expect(
        plan.monthly.filter(({ source, months }) => source === 'block' && months.length > 0).length,
      ).toBeGreaterThan(2)
      let kind = 'other'
      const plain = blocks.filter((block) => {
        kind = plan.sections.find((section) => section.block === block.id)?.kind ?? kind
        return (
          (kind === 'goals' || kind === 'schedule') && block.kind === 'paragraph' && block !== blocks.at(-1)
        )
      })
      expect(plain.map(({ text }) => text)).toEqual([])
      const found = new Set(check(plan, front, blocks).map((finding) => finding.kind))
      expect(
        ['no-period', 'doubt', 'month-outside', 'festival-month'].filter((one) =>
          [...found].some((kind) => kind === one),
        ),
      ).toEqual([])
    },
  )
})

const KINDS = ['guiding', 'goals', 'measures', 'schedule']

test.each([
  ['school', 'School union work plan 2027', [10, 4]],
  ['company', 'Workplace union plan 2027', [20, 2]],
  ['house', 'Staff room plan 2027', [10, 12]],
  ['street', 'Local organising plan 2027', [80, 30, 4]],
  ['congress', 'Staff conference plan 2027', [20, 2]],
  ['sample', 'Example school union work plan 2027', [10, 4]],
] as const)('the English template %s is in an English committee’s words', (name, title, targets) => {
  screen.language = 'en'
  const { front, blocks } = readTemplate(name, today)
  const plan = readPlan(front, blocks)
  const headings = blocks.filter(({ kind }) => kind === 'heading').map(({ text }) => text)
  expect(headings).toEqual([title, 'Guiding principles', 'Goals', 'Priorities', 'Schedule'])
  expect(plan.sections.map(({ kind }) => kind)).toEqual(KINDS)
  const aims = plan.goals.filter(({ source }) => source === 'block')
  expect(aims.flatMap(({ value }) => value ?? [])).toEqual(targets)
  expect(aims.length).toBeGreaterThan(targets.length)
  expect(blocks.map(({ text }) => text).join()).not.toMatch(
    /congress|semester|contest|democratic|federation/iu,
  )
})

test('a plan with the headings of 0.7’s templates has the same sections', () => {
  const { front, blocks } = readSource(
    "Workers' home plan 2027\nGuiding idea\nServe the staff.\nGoals\n1. Recruit 10 volunteers.\nMeasures\nBuy books.\nSchedule\nJuly:\nOpen the room",
    testId,
  )
  expect(readPlan(front, blocks).sections.map(({ kind }) => kind)).toEqual(KINDS)
})

test.each([
  ['parents', [60, 12, 3], [1, 3, 6, 9, 9, 10, 12], [150, 600, 40, 200]],
  ['residents', [25, 2, 10], [2, 3, 5, 7, 9, 10, 11], [60, 80, 50, 400, 80, 350]],
  ['branch', [40, 6, 2], [1, 2, 3, 4, 6, 9, 10], [120, 900, 250]],
] as const)(
  'the template %s reads into its goals and items, and no others',
  (name, targets, months, budgets) => {
    const { front, blocks } = readTemplate(name, today)
    const plan = readPlan(front, blocks)
    expect([plan.lang, plan.period.from]).toEqual(['en', expect.stringMatching(/^2027-01/u)])
    expect(blocks[1]?.text).toBe('Guiding principles')
    // A section of measures would be tracked as work.
    expect(plan.sections.map(({ kind }) => kind)).not.toContain('measures')
    expect(plan.goals.map(({ value }) => value)).toEqual(targets)
    expect(plan.monthly.map((item) => item.months)).toEqual(months.map((month) => [month]))
    expect(plan.monthly.map(({ owners }) => owners.length)).toEqual(months.map(() => 1))
    expect(plan.monthly.flatMap(({ amount }) => amount?.value ?? [])).toEqual(budgets)
    expect(check(plan, front, blocks)).toEqual([])
  },
)
