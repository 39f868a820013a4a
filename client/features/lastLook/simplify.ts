import { Converter } from 'opencc-js/t2cn'
import type { Block } from '#shared/plan/blocks/block.ts'
import type { ProofPlace } from '#shared/reading/proofreading/finding.ts'

const convert = Converter({ from: 'tw', to: 'cn' })

/** The edits that turn a text Simplified. Each is one character, so that comments and formatting stay in place. */
export const simplifications = (blocks: readonly Pick<Block, 'id' | 'text'>[]): ProofPlace[] =>
  blocks.flatMap(({ id, text }) => {
    // Taiwan writes 計畫 for 计划.
    const converted = Array.from(convert(text).replaceAll(/(?<=[计规企策])画/gu, '划'))
    const characters = [...text.matchAll(/./gsu)]
    if (characters.length !== converted.length) return []
    return characters.flatMap(({ 0: character, index }, at) => {
      const replacement = converted[at] ?? character
      return replacement === character ? [] : [{ block: id, start: index, text: character, replacement }]
    })
  })
