/** A plan's title, notice and signature. The editor loads these before the rest of the reader. */
export { signedOnIn, cleanedTitle } from './front/front.ts'
export {
  isAttachmentLabel,
  NOTE_INDENTS,
  type NoticeLine,
  type NoticePart,
  noticeParts,
} from './front/noticeParts.ts'
export { isIssuer, MAX_SIGNATURE_LINE, signatureIndexes } from './front/signature.ts'
