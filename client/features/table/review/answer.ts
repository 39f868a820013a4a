import type { Editor } from '@tiptap/core'
import type { Operation } from '#shared/writing/operations.ts'

/** A button of a row's question. Several operations are written as one step. */
export type RowAnswer = {
  /** Unique among its question's answers. */
  label: string
  /** It stores a verdict or a correction, which a suggestion cannot carry. */
  isVerdict?: boolean
} & ({ operation: Operation | Operation[] } | { run: (editor: Editor, anchor: HTMLElement) => void })
