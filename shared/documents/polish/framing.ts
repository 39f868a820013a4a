/** Removes what an assistant or a colleague wrote around the revised text. */
import { similarity } from '#shared/plan/compare/similarity.ts'
import { toSimplified } from '#shared/reading/reader/text.ts'
import type { Printed } from '../review/base.ts'
import { comparedLineKey, unitKey, unitsOf } from '../review/lineUnits.ts'
import { splitNumber } from '../review/newBlocks.ts'
import { textBlock, type WordBlock } from '../review/wordBody.ts'
import { POLISH_INSTRUCTIONS } from './copy.ts'
import { BREAK } from './readPastedRevision.ts'

const EDITING = '(?:修改|修订|改动|改写|润色|润饰|优化|调整|变更)'
/** Speaks of the text, or to its author. */
const REMARK = new RegExp(
  [
    `润[色饰]|${EDITING}(?:[后过好]的?(?:文|内容|正文|全文)|[后过好]?的?(?:版|稿|如下))|${EDITING}后[：:]|改[好完]了|改了[一几]|原文|原意|原稿|[这此]一?版`,
    '^(?:好的?|当然(?:可以)?|没问题|收到|明白了?|可以)[，,。！!：:]|^(?:以下|下面|以上|这)[是为].{0,30}(?:版本|文本|文字|稿|结果)',
    '[帮为给替][您你]|[您你]的?(?:需要|要求|提供|参考|看|还|可以|希望|有|觉得)|告诉我|需要我|我(?:可以|还能|也可)|请(?:查收|过目|审阅|随时)',
    '希望.{0,16}(?:帮助|帮到|有用|满意)|如[需果有若].{0,20}(?:篇幅|风格|语气|精简|扩写|版本)|AI\\s?生成|仅供参考|已?深度思考|^复制(?:代码)?$',
    '^[（(].{0,20}(?:不变|同上|从略|省略|未改|略)[）)]$|^(?:markdown|plaintext|text|copy(?: code)?)$',
    "^(?:sure|certainly|of course|okay)\\b|\\bhere(?:['’]s| is| are) (?:the|a|your)|(?:polished|revised|edited) (?:version|text)",
    "let me know|hope (?:this|that|it) helps|would you like|if you(?:['’]d| would)? (?:like|need|want)|\\bI(?:['’]ve| have| can) ",
  ].join('|'),
  'iu',
)
/** Enough to recognise a remark before or after the text. */
const EDGE_REMARK =
  /[您你]|^我(?![们校会园院局司厂市区县镇街省国]|单位|公司)|^如[需果有若]|^(?:注|备注|提示|PS)[：:]|[？?]$|谢谢|辛苦|\b(?:you|your|thanks)\b/iu
/** Starts a list of what was changed. */
const NOTES = new RegExp(
  `^[^\\p{L}]*(?:(?:(?:主要|本次|具体|几点|附|以下是|我)的?[：:]?)*(?:做了|作了)?(?:以下|如下)?${EDITING}(?:[与和及]${EDITING})?的?(?:说明|要点|之处|内容|思路|建议|理由|对照|点|处|亮点|重点|总结|地方|了|如下|包括)*|说明|(?:key |main |summary of )?(?:changes|edits|improvements|revisions)(?: made)?|what (?:I )?changed|notes?)[^\\p{L}：:]*(?:[：:]|$|[（(])`,
  'iu',
)
const SAME_LINE = 0.5

const isEcho = ({ text }: WordBlock): boolean =>
  Object.values(POLISH_INSTRUCTIONS).some((one) => text.length > 8 && one.includes(text))

// Rules also separate sections, so one ends the text only if no section follows.
const isOuterBreak = (block: WordBlock, beyond: WordBlock[]): boolean =>
  block === BREAK && !beyond.some(({ text }) => /^[一二三四五六七八九十]+、/u.test(text))

export function withoutFraming(
  pasted: readonly WordBlock[],
  printed: readonly Printed[],
): { blocks: WordBlock[]; ignored: string[] } {
  const keys = unitsOf(printed).map(unitKey)
  const exact = new Set(keys)
  const closest = (text: string): string | undefined => {
    const key = comparedLineKey(text)
    if (exact.has(key)) return key
    const isNear = ({ length }: string): boolean => length < key.length * 3 && key.length < length * 3
    return keys.find((one) => isNear(one) && similarity(one, key) >= SAME_LINE)
  }
  /** The words do not count if the plan's own line has them. */
  const says = (pattern: RegExp, { text, rows }: WordBlock): boolean =>
    !rows &&
    pattern.test(toSimplified(splitNumber(text)[1])) &&
    !pattern.test(toSimplified(closest(text) ?? ''))
  const isText = (block: WordBlock): boolean =>
    block !== BREAK && !says(REMARK, block) && closest(block.text) !== undefined

  /** A reply may quote the original, and then start again after a remark. */
  const followsOriginal = (block: WordBlock, above: readonly WordBlock[]): boolean => {
    const previous = above.at(-1)
    if (!previous || (previous !== BREAK && !says(REMARK, previous)) || !isText(block)) return false
    const quoted = above.filter(isText).map(({ text }) => comparedLineKey(text))
    return quoted.every((key) => exact.has(key)) && quoted[0] === closest(block.text)
  }

  const blocks: WordBlock[] = []
  let [hasBegun, isInNotes] = [false, false]
  for (const whole of pasted) {
    const block = withoutLeadIn(
      whole,
      (text) => says(REMARK, textBlock(text)) && !exact.has(comparedLineKey(whole.text)),
      isText,
    )
    if (block !== BREAK && (isEcho(block) || block.text === '')) continue
    // Notes quote the text, so after its start only a line that is repeated exactly resumes it.
    if (says(NOTES, block)) isInNotes = true
    else if (isInNotes)
      isInNotes = hasBegun
        ? !exact.has(comparedLineKey(block.text)) ||
          blocks.some(({ text }) => comparedLineKey(text) === comparedLineKey(block.text))
        : !isText(block)
    if (isInNotes) continue
    if (followsOriginal(block, blocks)) blocks.length = 0
    hasBegun ||= isText(block)
    blocks.push(block)
  }

  // A heavy rewrite may have no line that is like the plan's.
  const isBody = hasBegun ? isText : (block: WordBlock) => block !== BREAK && !says(REMARK, block)
  const [first, last] = [blocks.findIndex(isBody), blocks.findLastIndex(isBody)]
  const isRemark = (block: WordBlock): boolean => says(REMARK, block) || says(EDGE_REMARK, block)
  const start = blocks.findLastIndex(
    (block, index) => index < first && (isRemark(block) || isOuterBreak(block, blocks.slice(0, index))),
  )
  const end = blocks.findIndex(
    (block, index) => index > last && (isRemark(block) || isOuterBreak(block, blocks.slice(index))),
  )
  const kept = blocks
    .slice(start + 1, end < 0 ? undefined : end)
    .filter((block) => block !== BREAK && !(block.text.length <= 40 && says(REMARK, block)))
  const texts = new Set(kept.map(({ text }) => text))
  return {
    blocks: kept,
    ignored: pasted.map(({ text }) => text).filter((text) => text !== '' && !texts.has(text)),
  }
}

/** 好的，润色如下：… may have the text on the same line, and so may an echoed instruction. */
function withoutLeadIn(
  block: WordBlock,
  isRemark: (text: string) => boolean,
  isText: (block: WordBlock) => boolean,
): WordBlock {
  if (block.rows || block === BREAK) return block
  const text = Object.values(POLISH_INSTRUCTIONS)
    .reduce((rest, one) => rest.replace(one, ''), block.text)
    .trim()
  const [, lead = '', rest = ''] = /^([^：:]{1,60})[：:]\s*(.+)$/u.exec(text) ?? []
  const isLeadIn = lead !== '' && isRemark(`${lead}：`) && !lead.startsWith('原') && isText(textBlock(rest))
  return { ...block, text: isLeadIn ? rest : text }
}
