import type { Editor } from '@tiptap/core'
import type { Block } from '#shared/plan/block.ts'
import { blockLabels, typedNumber, type TypedNumber } from '#shared/plan/numbering.ts'
import { typedPlanOf } from '../readings/typedPlan.ts'

/** The automatic number that a block would get with the fields in `overrides`. */
function automaticNumber(editor: Editor, id: unknown, overrides: Partial<Block>): string | null {
  const plan = typedPlanOf(editor.state)
  if (plan === undefined) return null
  const blocks = plan.blocks.map((block): Block =>
    block.id === id ? { ...block, ...overrides, number: null } : block,
  )
  return blockLabels(plan.front, blocks)[blocks.findIndex((block) => block.id === id)]?.number ?? null
}

/** The number to store, or null if it equals the automatic one. */
export const numberOverride = (editor: Editor, id: unknown, typed: string): string | null =>
  automaticNumber(editor, id, {})?.trim() === typed.trim() ? null : typed

/** Like `numberOverride` for a heading, ignoring the numbering style. */
export function headingNumberOverride(editor: Editor, id: unknown, typed: TypedNumber): string | null {
  const automatic = automaticNumber(editor, id, { kind: 'heading', level: typed.level })
  return automatic === null || typedNumber(automatic)?.value === typed.value ? null : typed.text
}
