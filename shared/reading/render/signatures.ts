/** A signature with the people who sign it. Their names need the reader, which issuerLines.ts does without. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { isIssuer, MAX_SIGNATURE_LINE, signedOnIn } from '../reader/frontMatter.ts'
import { MAX_SIGNATURE_LINES, mayBeSigner } from '../reader/lines.ts'
import { toSimplified } from '../reader/text.ts'
import { isPerson, isWholeName } from '../reader/values.ts'
import { issuerLines } from './issuerLines.ts'

/** An office and a name with nothing between them: 工会主席王芳. */
const isTitled = (name: string): boolean =>
  [-2, -3].some((at) => isPerson(name.slice(at)) && isWholeName(name.slice(0, at)))

/** 王芳, 工会主席 王芳, 王芳（工会主席）: a person, with nothing but an office or other names. */
function isChineseSigner(line: string): boolean {
  const names = line.split(/[\s：:、（）()]+/u).filter(Boolean)
  return (
    !/[，。；！？\d]/u.test(line) &&
    names.some((name) => isPerson(name) || isTitled(name)) &&
    names.every((name) => isWholeName(name) || isTitled(name))
  )
}

function isSigner({ kind, text }: Block): boolean {
  const line = toSimplified(text.trim())
  if (kind !== 'paragraph') return false
  return mayBeSigner(line) || (line.length <= MAX_SIGNATURE_LINE && (isIssuer(line) || isChineseSigner(line)))
}

/** Adds the names directly above a dated signature: "Jo Whitaker, Secretary" belongs with the date below it. */
export function withSigners(blocks: readonly Block[], lines: ReadonlySet<number>): Set<number> {
  const found = new Set(lines)
  const previous = (from: number): number =>
    blocks.findLastIndex(({ text }, index) => index < from && text.trim() !== '')
  for (const date of lines) {
    if (signedOnIn([blocks[date]?.text ?? '']) === null) continue
    let index = previous(date)
    for (let count = 0; count < MAX_SIGNATURE_LINES; count++) {
      const [block, above] = [blocks[index], previous(index)]
      // The only line under a heading is that section's text, such as the name under "Contact".
      if (block === undefined || (blocks[above]?.kind ?? 'heading') === 'heading') break
      if (!lines.has(index) && !isSigner(block)) break
      found.add(index)
      index = above
    }
  }
  return found
}

/** The indexes of the 落款: who issues or signs the plan, and when. */
export const signatureLines = (blocks: readonly Block[]): Set<number> =>
  withSigners(blocks, issuerLines(blocks))
