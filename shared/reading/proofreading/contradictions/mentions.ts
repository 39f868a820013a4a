/** The sentences that name a task of another block: 高温送清凉的3万元专款专用. */
import { overlap, quoteSpan, type Reading } from '../../reader/entries.ts'
import type { BlockSource } from '../../reader/read.ts'
import { sentencesIn, type Span } from '../../reader/text.ts'

type Mention = { source: BlockSource; sentence: Span }

/** The end of a title's first clause, without the verb that starts it. A shorter name is too common to tell. */
const NAME = /^[^，,（(]*?(\p{Script=Han}{4}|\p{L}{3,} \p{L}{3,})\s?(?:[，,（(]|$)/u
/** A name that more paragraphs have is the plan's topic, and not one task. */
const MAX_PARAGRAPHS = 3

/** A sentence with an entry of its own is about that entry. `entries` are the plan's, by block. */
export function mentionFinder(
  sources: readonly BlockSource[],
  entries: ReadonlyMap<string, readonly Reading[]>,
): (entry: Reading) => Mention[] {
  const paragraphs = sources.flatMap((source) =>
    source.block.kind === 'paragraph' && !source.context.isPast
      ? { source, text: source.block.text.toLowerCase() }
      : [],
  )
  return ({ block, title = '' }) => {
    const name = NAME.exec(title)?.[1]?.toLowerCase()
    if (name === undefined) return []
    const naming = paragraphs.filter(({ source, text }) => source.block.id !== block && text.includes(name))
    return (naming.length > MAX_PARAGRAPHS ? [] : naming).flatMap(({ source, text }) => {
      const taken = (entries.get(source.block.id) ?? []).map(quoteSpan)
      return sentencesIn(source.block.text)
        .filter((one) => text.slice(one.start, one.end).includes(name))
        .flatMap((sentence) => (taken.some((one) => overlap(one, sentence)) ? [] : { source, sentence }))
    })
  }
}
