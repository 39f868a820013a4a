import { clutterBlocks } from '../inputs/clutter.ts'
import type { ProofRule } from './rule.ts'

/** Lines of a copied web page, as one finding. Its fix removes the blocks. */
export const webClutter: ProofRule = ({ blocks, labels }) => {
  const found = clutterBlocks(blocks, labels)
  const group = found.map(({ block }) => block.text).join('\n')
  return found.map(({ block, start }) => ({
    kind: 'clutter',
    block,
    start,
    end: block.text.length,
    replacement: '',
    group,
  }))
}
