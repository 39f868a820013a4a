/** Which line, sum or row a member's answer is about. */
export { hasVerdict, lapseOf } from './heldAnswers.ts'
export { entryMarksOf, isWholeLine, lineMarkOf } from './lineAnswers.ts'
export {
  answersOf,
  basisOf,
  follow,
  isAboutRow,
  isAnswer,
  type Part,
  type RowPart,
  rowParts,
  sumParts,
} from './lineParts.ts'
