/** The worker job that finds a program's quote in a plan's text. */
import type * as Y from 'yjs'
import { CurrentText } from '#shared/documents/review/currentText.ts'
import type { Fault } from '#shared/plan/validation/refusals.ts'
import { anchorOnSection } from '#shared/text/anchors.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import { type Based, withBase } from '#shared/text/merge/applying/wording.ts'
import { type SectionSource, sectionSourceOf, withDigest } from '#shared/text/sectionText.ts'
import type { QuotedComment } from '#shared/wire/routes/operations.ts'
import { decode, type EncodedText } from '../../store/text/textJobs.ts'
import { withoutEdgeSpaces } from './edgeSpaces.ts'

type Input = { text: EncodedText; body: QuotedComment['body'] }

const wrong = (field: string, reason: string): { fault: Fault } => ({
  fault: { field: `body.anchor.${field}`, reason },
})

type Decoded = { text: EncodedText; doc: Y.Doc; current: CurrentText; sections?: SectionSource }

/** A program comments with one request after another, so the last text is kept for this long. */
const KEEP_MS = 10_000
let last: Decoded | undefined
const forgetting = setTimeout(() => (last = undefined), KEEP_MS).unref()

const isSame = (a: EncodedText, b: EncodedText): boolean =>
  a.updates.length === b.updates.length &&
  a.updates.every((update, at) => Buffer.compare(update, b.updates[at] ?? new Uint8Array()) === 0)

function decoded(text: EncodedText): Decoded {
  forgetting.refresh()
  if (last !== undefined && isSame(last.text, text)) return last
  const doc = decode(text)
  return (last = { text, doc, current: new CurrentText(doc) })
}

/** The anchor, and a wording with its base, that a screen would store for this comment. */
export function place({
  text,
  body,
}: Input): { anchor: Anchor } | (Based & { suggestion: string }) | { fault: Fault } {
  const { block, quote, before = '', after = '' } = body.anchor
  const kept = decoded(text)
  const { doc, current } = kept
  const lines = current.linesOf(block)
  const [, first] = lines[0] ?? []
  if (first === undefined) return wrong('block', 'The text has no block with this id')
  const isWording = body.suggestion !== undefined
  if (!isWording && quote === undefined) {
    kept.sections ??= sectionSourceOf(doc)
    return { anchor: withDigest(anchorOnSection({ block, text: first.text }), doc, kept.sections) }
  }
  if (!quote) return wrong('quote', 'Needs the words that are meant')
  const words = before + quote + after
  const [hit, other] = lines.flatMap(([passage, leaf]) => {
    const at = leaf.text.indexOf(words)
    const offsets = at < 0 ? [] : [at, leaf.text.indexOf(words, at + 1)].filter((one) => one >= 0)
    return offsets.map((offset) => ({ passage, leaf, from: offset + before.length }))
  })
  if (hit === undefined)
    return wrong(
      'quote',
      'The block does not have these words on one line. Its number is not among its words',
    )
  if (other !== undefined) return wrong('quote', 'The block has these words twice: quote more of it')
  const { from, to, wording } = withoutEdgeSpaces(hit.leaf.text, {
    from: hit.from,
    to: hit.from + quote.length,
    wording: body.suggestion ?? quote,
  })
  const anchor = current.anchorAt(hit.passage, from, to)
  if (!anchor) return wrong('quote', 'Needs the words that are meant')
  if (anchor.quote !== hit.leaf.text.slice(from, to)) return wrong('quote', 'Is too long: quote fewer words')
  return isWording ? { ...withBase(anchor, hit.leaf, from), suggestion: wording } : { anchor }
}
