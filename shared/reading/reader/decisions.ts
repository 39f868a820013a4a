/** Which line, sum or row a member's decision is about. */
export { entryMarksOf, isWholeLine, lineMarkOf } from './items/lineMarks.ts'
export {
  basisOf,
  decisionOf,
  followParts,
  isDecided,
  lapseOf,
  type LinePart,
  type RowPart,
  rowParts,
  sumParts,
} from './lineParts.ts'
