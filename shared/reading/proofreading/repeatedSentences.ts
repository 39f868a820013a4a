import type { Block } from '#shared/plan/blocks/block.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { type ProofHit, matchableText, rangeOfMatch, type ProofRule } from './rule.ts'

/** A sentence, without the number before it. */
const SENTENCE =
  /\p{L}(?<![（(]?[一二三四五六七八九十](?=[一二三四五六七八九十]*[、)）]))[^。！？；;!?\n\0]*?(?=[。！？；;!?\n]|\.(?:\s|$)|$)/gu
/** Shorter sentences, such as 完成上级交办的其他工作, are formulas that a plan may well repeat. */
const MIN_CHINESE = 12
const MIN_WORDS = 8
/** A labelled field (责任部门：) recurs under each item. */
const FIELD = /^[^，,]{1,12}[：:]/u

const isTelling = (text: string): boolean =>
  !FIELD.test(text) &&
  ((text.match(/\p{Script=Han}/gu)?.length ?? 0) >= MIN_CHINESE || text.split(' ').length >= MIN_WORDS)

const sentencesOf = memoizeWeak((block: Block): ProofHit[] =>
  [...matchableText(block).matchAll(SENTENCE)]
    .filter(([text]) => isTelling(text))
    .map((match) => ({
      kind: 'repeated-sentence',
      block,
      ...rangeOfMatch(match),
      // The same work in another month is other work.
      group: `${block.months?.join() ?? ''} ${match[0].replaceAll(/[\s\p{P}]/gu, '')}`,
    })),
)

/** A sentence that the plan has already, as when two people added it to different sections. */
export const repeatedSentences: ProofRule = ({ blocks }) => {
  const hits = blocks.filter(({ kind }) => kind !== 'cell' && kind !== 'heading').flatMap(sentencesOf)
  return [...Map.groupBy(hits, ({ group }) => group).values()].flatMap((same) => same.slice(1))
}
