import * as Y from 'yjs'
import { failFast } from '#shared/plan/validation/failFast.ts'
import { type Decoder, strictly } from '#shared/reading/inputs/decode.ts'
import { OfficePackage } from '#shared/reading/inputs/docx/parts.ts'
import { readStamps, readValues } from '#shared/reading/inputs/docx/stamp.ts'
import { stylesOf } from '#shared/reading/inputs/docx/styles.ts'
import type { Omission } from '#shared/reading/inputs/omissions.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { readText } from '#shared/writing/write.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { Base } from './base.ts'
import { ReviewComparison } from './compare.ts'
import { PrintedText } from './printedText.ts'
import { hashId, openStamp, SEALED_FORMAT } from './stamp.ts'
import { WordBody } from './wordBody.ts'
import { readComments, type WordComment } from './wordComments.ts'

export type ReviewedFile = {
  base: Base
  text: PrintedText
  /** The reading of the exported text, unless that was printed as typed. */
  reading: ReadText | undefined
  version: string
  comparison: ReviewComparison
  comments: WordComment[]
  /** Who saved the file last, or ''. Untracked edits are attributed to them. */
  savedBy: string
  omitted: Omission[]
}

function readingOf({ paper, body }: Base): ReadText | undefined {
  if (paper === undefined) return undefined
  const doc = new Y.Doc()
  writeBlocks(doc, paper.front, [])
  writeTree(doc, { ...readTree(doc), body })
  return readText(blocksOfDoc(doc))
}

/** What the server needs to give the file's key; null if its stamp needs none. Throws UnreadableFile. */
export function stampSender(bytes: Uint8Array, TextDecoder: Decoder): string | null {
  const stamps = readStamps(new OfficePackage(bytes, strictly(TextDecoder)))
  return stamps.find(({ format }) => format === SEALED_FORMAT)?.version ?? null
}

/** Null if the file holds no intact version of this plan that `key` opens. Throws UnreadableFile. */
export function readReviewedFile(
  bytes: Uint8Array,
  plan: string,
  TextDecoder: Decoder,
  key: string | null = null,
): ReviewedFile | null {
  const parts = new OfficePackage(bytes, strictly(TextDecoder))
  const main = parts.mainPart()
  const related = parts.relationships(main)
  const xml = (name: string): string | null =>
    parts.xml(related.find(({ type }) => type === name)?.path ?? `word/${name}.xml`)
  for (const stamp of readStamps(parts)) {
    const base = failFast(Base).safeParse(openStamp(plan, stamp, key)).data
    if (base === undefined) continue
    // Two exports of one text are one version, so that an edit made in both is imported once.
    const version = stamp.format === SEALED_FORMAT ? hashId(plan, base) : stamp.version
    const reading = readingOf(base)
    const text = new PrintedText(base.body, base.paper?.edits, reading?.plan)
    const styles = stylesOf(xml('styles'))
    const body = new WordBody(parts.xml(main) ?? '', base.struck, styles)
    if (body.images !== base.images) body.omissions.add('image')
    const savedBy = readValues(parts.xml('docProps/core.xml')).get('lastModifiedBy') ?? ''
    return {
      base,
      text,
      reading,
      version,
      comparison: new ReviewComparison(base, text.body, version, body, styles.headingOf),
      comments: readComments(xml('comments'), xml('commentsExtended'), body.ranges),
      savedBy: savedBy === 'Gongni' ? '' : savedBy,
      omitted: body.omissions.list(),
    }
  }
  return null
}
