import type * as Y from 'yjs'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'

/** What the editor last read of each open document. It may be outdated: a merge takes only the blocks that are the same. */
export const lastReading = new WeakMap<Y.Doc, () => ReadText | undefined>()
