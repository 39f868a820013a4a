/** A seeded year of typing on one plan. */
import * as Y from 'yjs'
import { BODY, NODES } from '#shared/text/schema.ts'
import { Writer } from '../harness/merge/words.ts'

export const AUTHORS = 5
/** After so many updates every author opens the plan again, and so gets a new client id. */
const SITTING = 10_000
/** Longer paragraphs are shortened, so the text keeps its size while its history grows. */
const MAX_LENGTH = 120
const CHARACTERS = Array.from(
  '工会组织职工开展活动培训慰问困难服务建设落实经费计划年度学习安全健康文体，。、',
)

export type Typed = { update: Uint8Array; author: number }

export const paragraphsOf = (doc: Y.Doc): Y.XmlText[] =>
  doc
    .getXmlFragment(BODY)
    .toArray()
    .flatMap((block) =>
      block instanceof Y.XmlElement && block.nodeName === NODES.paragraph ? block.get(0) : [],
    )
    .filter((text) => text instanceof Y.XmlText)

/** Makes `count` updates. Authors take turns of up to 30 keys, of which one in eight is Backspace. */
export function typeHistory(doc: Y.Doc, count: number): Typed[] {
  const random = new Writer(count)
  const typed: Typed[] = []
  const paragraphs = paragraphsOf(doc)
  let author = 0
  const record = (update: Uint8Array): void => void typed.push({ update, author })
  doc.on('update', record)
  while (typed.length < count) {
    author = random.between(0, AUTHORS - 1)
    doc.clientID = 2 ** 30 + Math.floor(typed.length / SITTING) * AUTHORS + author
    const text = paragraphs[random.between(0, paragraphs.length - 1)] ?? new Y.XmlText()
    let cursor = random.between(0, text.length)
    if (text.length > MAX_LENGTH) {
      cursor = Math.min(cursor, text.length - 30)
      text.delete(cursor, 30)
    }
    for (let keys = random.between(1, 30); keys > 0 && typed.length < count; keys--)
      if (cursor > 0 && random.between(1, 8) === 1) text.delete(--cursor, 1)
      else text.insert(cursor++, random.oneOf(CHARACTERS))
  }
  doc.off('update', record)
  return typed
}
