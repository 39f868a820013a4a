import type * as Y from 'yjs'
import { anchorOnSection } from '#shared/text/anchors.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import { anchorOnMonth, monthWith } from '#shared/text/monthSections.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { withDigest } from '#shared/text/sectionText.ts'
import type { Commenting } from './commenting.ts'
import { isEmptyComment, newDrafts } from './newComments.ts'

/** An anchor on the section under this heading, or without one on the whole text. Null if the block is gone. */
function anchorOnBlock(doc: Y.Doc, block?: string): Anchor | null {
  const passage = passagesOfDoc(doc).passages.find((one) => block === undefined || one.block === block)
  return passage === undefined ? null : withDigest(anchorOnSection(passage), doc)
}

/** A part of the text that a comment can be about. A month is named by one of its items, and a section by its heading. */
type Part = { kind: 'whole' | 'opening' | 'section' | 'month'; block: string | undefined }

export function anchorOnPart(doc: Y.Doc, { kind, block }: Part): Anchor | null {
  if (kind !== 'month') return anchorOnBlock(doc, block)
  const month = monthWith(doc, block)
  return month === undefined ? null : anchorOnMonth(month)
}

export function beginOnSection(commenting: Commenting, part: Part): void {
  const anchor = anchorOnPart(commenting.doc, part)
  if (anchor !== null) commenting.begin(anchor)
}

/** 提意见: opens the form on the selected words, or where unsent words are, or else on the month or section with the cursor. */
export function beginComment(commenting: Commenting): void {
  const selection = commenting.selection.get()
  const unsent = newDrafts(commenting.journal).filter((draft) => !isEmptyComment(draft))
  const anchor =
    selection?.words() ??
    (unsent.find(({ key }) => key === commenting.chosen.get()) ?? unsent.at(-1))?.anchor ??
    anchorOnPart(commenting.doc, { kind: 'month', block: selection?.block() }) ??
    anchorOnBlock(commenting.doc, selection?.heading())
  if (anchor !== null) commenting.begin(anchor)
}
