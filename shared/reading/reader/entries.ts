/** The goals and items of one block, with their fields and their table. */
export type { PlanText } from './blockRun.ts'
export { correctableIn, correctionsOf } from './corrections.ts'
export { sentencesOfBlock } from './dropped.ts'
export { doubtedField, isDoubtful } from './fields/doubts.ts'
export { isEventLine } from './fields/eventEntries.ts'
export { isGuessedFrequency, isTimeInName } from './fields/guesses.ts'
export { answerFor, maskFields, rowOfAnswer } from './fields/namedOwners.ts'
export type { PlacedEntry } from './fields/placed.ts'
export { fieldLinesBelow, isClock, MAX_FIELD_LINES } from './fields/readFields.ts'
export {
  type FieldSpans,
  hasField,
  kindOf,
  matchesOf,
  overlap,
  PHRASES,
  quoteSpan,
  type Reading,
  sentenceAround,
  separatorFor,
  valueSpans,
  wordsAt,
} from './fields/spans.ts'
export {
  emptyField,
  type EntryKind,
  FIELDS_OF,
  type FieldValues,
  hasValues,
  parseField,
  fieldValuesIn,
} from './fields/values.ts'
export { labelledPeriod, namesTwoYears } from './front/importedPeriod.ts'
export { keptPeriod, usualPeriod, withBasis } from './front/keptPeriod.ts'
export { conventionsOf } from './phrases/conventions.ts'
export { areGuessedOwners } from './phrases/people.ts'
export { ENGLISH_COMMITMENT } from './goals/englishGoals.ts'
export { goalsIn } from './goals/goals.ts'
export { quantitiesIn } from './goals/quantities.ts'
export { saysPending, itemOf } from './items/items.ts'
export type { NewBlock } from './items/monthRun.ts'
export { markerLength } from './items/proseTask.ts'
export { isEqualByValue } from './items/readerState.ts'
export { joinRecords } from './items/records.ts'
export { slicedWords, type WordsOf } from './items/scheme.ts'
export { EVENT_VERBS, soundsLikeWork, startsWithAction } from './items/workWords.ts'
export {
  type BlockContext,
  type BlockReading,
  NO_BLOCK_CONTEXT,
  readBlock,
  readEntries,
} from './readBlock.ts'
export { type CellContext, cellContexts, isSameCellContext, NO_TASK } from './tables/cells.ts'
export { isDate, isDateCell, isOwner, timeOfCell } from './tables/columnContent.ts'
export { cellsOfRow, layoutOf, type TableLayout, tablesIn } from './tables/tableLayout.ts'
