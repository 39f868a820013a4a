import { walk } from '#shared/reading/render/walk.ts'
import type { FrozenPlan } from '../../adoption/frozen.ts'
import type { Baseline } from '../baseline.ts'
import type { Line } from './lines.ts'

/** The paragraphs and goals as printed, with their numbers. */
export function proseOf({ document }: FrozenPlan, lines: readonly Line[]): Baseline['prose'] {
  const numbers = new Map(
    [...walk(document.blocks)].flatMap((one) => ('runs' in one ? [[one.id, one.number]] : [])),
  )
  return lines.flatMap(({ type, block, section, text }) =>
    (type === 'paragraph' || type === 'goal') && text !== ''
      ? { block, section: section?.block ?? null, text: (numbers.get(block) ?? '') + text }
      : [],
  )
}
