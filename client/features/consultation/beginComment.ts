import { anchorOnSection } from '#shared/text/anchors.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { type Commenting, NEW } from '../../editor/comments/commenting.ts'

/** 提意见: opens the form on the selected words, or on the unsent comment's place, or else on the whole text. */
export function beginComment(commenting: Commenting): void {
  const [first] = passagesOfDoc(commenting.doc).passages
  const anchor =
    commenting.selection.get()() ??
    commenting.journal.drafts.get().get(NEW)?.anchor ??
    (first && anchorOnSection(first))
  if (anchor) commenting.begin(anchor)
}
