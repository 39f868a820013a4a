import { describe, expect, test } from 'vitest'
import { DATE_ONLY_CLAUSES, NON_TASKS } from '#shared/reading/reader/items/datedItems.ts'
import { NON_RECURRING } from '#shared/reading/reader/items/recurringWork.ts'
import { DOCUMENT_DATES, NOT_PLANNED } from '#shared/reading/reader/items/tense.ts'
import { REMARKS } from '#shared/reading/reader/lines/lineKinds.ts'
import { SCHEDULE_ENDS } from '#shared/reading/reader/lines/scheduleEnds.ts'
import type { NamedRule } from '#shared/reading/reader/text/namedRule.ts'
import { CERTAIN_WRAPS } from '#shared/reading/reader/repairs/wrappedLines.ts'

const firstMatch = <Input>(rules: readonly NamedRule<Input>[], input: Input): string | undefined =>
  rules.find(({ matches }) => matches(input))?.name

const TEXT_RULES: Record<string, readonly NamedRule<string>[]> = {
  DATE_ONLY_CLAUSES,
  DOCUMENT_DATES,
  NON_RECURRING,
  NON_TASKS,
  NOT_PLANNED,
  REMARKS,
  SCHEDULE_ENDS,
}

describe.each(Object.entries(TEXT_RULES))('%s', (_, rules) => {
  test.each(rules)('$name is the first rule to match $example', ({ name, example }) =>
    expect(firstMatch(rules, example)).toBe(name),
  )
})

test.each(CERTAIN_WRAPS)('$name is the first rule to join $example', ({ name, example }) =>
  expect(firstMatch(CERTAIN_WRAPS, example)).toBe(name),
)
