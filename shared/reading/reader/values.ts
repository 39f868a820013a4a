/** Times, sums, quantities and people: their grammars, and where prose has them. */
export { agentsIn, subjectsOfWill } from './agents.ts'
export { amountInCell } from './phrases/amounts.ts'
export { joinTimeLines } from './phrases/clock.ts'
export {
  columnRoleOf,
  columnsOf,
  EMPTY_CELL,
  headerColumns,
  includesTimeCell,
  isColumnName,
  isMonthHeaderRow,
  isTotalRow,
  withoutPadding,
} from './phrases/columnNames.ts'
export type { Conventions } from './phrases/conventions.ts'
export { datesIn, monthPhrases, rawDatesIn } from './phrases/dates.ts'
export { deadlineOf } from './phrases/deadlines.ts'
export { isDetailLine } from './phrases/details.ts'
export { nameFinder } from './phrases/knownNames.ts'
export { monthHeadingOf } from './phrases/monthHeadings.ts'
export { NOT_A_PERSON, peopleIn, ROLES, statedPeopleIn } from './phrases/people.ts'
export { frequencyPhrase } from './phrases/recurrence.ts'
export { SEASONS } from './phrases/seasons.ts'
export { thirdIn } from './phrases/thirds.ts'
export { timesIn } from './phrases/times.ts'
export { leadingWhen } from './phrases/when.ts'
export { BUDGET_WORD, NAMES_BUDGET, TOTAL } from './values/budgetWords.ts'
export { ANY_PREFIX, ANY_SUFFIX, currencyKey, HAS_CURRENCY } from './values/currencies.ts'
export { englishValue, partialDoubt, SPELLED_NUMBER } from './values/englishNumbers.ts'
export { figuresIn } from './values/figures.ts'
export { parseFrequency } from './values/frequency.ts'
export { parseMoney, withTotal } from './values/money.ts'
export { MAX_VALUE_LENGTH, NUMERAL, plainForm, plainValue, whole } from './values/numbers.ts'
export { costsNothing, isOpenAnswer } from './values/open.ts'
export { BODY_SUFFIX, isPerson, isWholeName, namesIn } from './values/people.ts'
export { productOf, TIMES } from './values/price.ts'
export { moneyIn, type ProseSum, sumsInProse } from './values/proseSums.ts'
export { parseQuantity, type Quantity } from './values/quantity.ts'
export {
  isAllYear,
  isCompleteTime,
  isOnlyMonths,
  monthName,
  parseTime,
  spellTime,
  type TimeValue,
  type TimeConventions,
  withMonth,
  withoutMonth,
} from './values/time.ts'
export { isWholeYear } from './values/time/dateList.ts'
export { normalizeTime } from './values/time/normalize.ts'
export { numericDates } from './values/time/numericDates.ts'
export { ANY_YEAR, placeDates } from './values/time/placeDates.ts'
export { MINGUO_OFFSET, twoDigits, yearOfDigits } from './values/time/years.ts'
export { workingStart } from './values/working.ts'
export { looseMonths } from './phrases/looseMonths.ts'
