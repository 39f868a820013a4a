/** Moves an imported red head and 文号 from the first lines of the text to the plan's front matter. */
import type { Block, Front } from '#shared/plan/blocks/block.ts'
import { pageField } from '#shared/plan/blocks/layout.ts'
import { mastheadOf, MAX_LETTERHEAD_LENGTH } from '#shared/plan/blocks/masthead.ts'

/** 校工〔2026〕1号, perhaps followed by who signed it. */
const NUMBER =
  /^[^，。；：:]{0,20}[〔【[(（﹝]\s?[\dx×]{4}\s?[〕】\])）﹞].{0,8}[号號](?:\s*[签簽][发發]人.{0,12})?$/iu
/** The red rule, where it was typed. */
const RULE = /^[\s_—―─━＿=★☆-]*$/u
/** A joint document names its issuers on several lines. */
const MAX_ISSUERS = 3

const isNumber = ({ text }: Block): boolean =>
  text.length <= MAX_LETTERHEAD_LENGTH && NUMBER.test(text.trim())

function isRed({ text, marks = [] }: Block): boolean {
  const red = marks.filter(({ name }) => name === 'red').map(({ from, to }) => text.slice(from, to))
  return red.join('').replace(/\s/gu, '').length === text.replace(/\s/gu, '').length
}

/** A red head's characters are often spread with spaces. */
const tidy = ({ text }: Block): string =>
  text
    .trim()
    .replace(/(?<=\p{sc=Han})\s+(?=\p{sc=Han})/gu, '')
    .replace(/\s+/gu, ' ')

export function takeMasthead<Content extends { front: Front; blocks: readonly Block[] }>(
  content: Content,
): Content {
  const { front, blocks } = content
  let end = 0
  const take = (matches: (block: Block) => boolean, most: number): Block[] => {
    const start = end
    const isLine = (block: Block | undefined): boolean =>
      block !== undefined &&
      !block.cell &&
      !block.images &&
      block.level !== 0 &&
      !block.number &&
      matches(block)
    while (end - start < most && isLine(blocks[end])) end += 1
    return blocks.slice(start, end)
  }
  const names = take((block) => !RULE.test(block.text) && !isNumber(block) && isRed(block), MAX_ISSUERS)
  // On paper with a printed red head, only the number is typed.
  const [number] = take((block) => isNumber(block) && (names.length > 0 || block.align === 'center'), 1)
  const letterhead = names.map(tidy).join(' ')
  const isHead =
    number !== undefined || /(?:文件|工[会會]|委[员員][会會])$/u.test(letterhead) || blocks[end]?.level === 0
  if (end === 0 || !isHead || letterhead.length > MAX_LETTERHEAD_LENGTH) return content
  take(({ text }) => RULE.test(text), 1)
  const [first, ...rest] = blocks.slice(end)
  if (first === undefined) return content
  return {
    ...content,
    front: { ...front, ...mastheadOf({ letterhead, documentNumber: number?.text.replace(/\s+/gu, ' ') }) },
    blocks: [{ ...first, lead: null, ...pageField(first.page ?? blocks[0]?.page) }, ...rest],
  }
}
