/**
 * The plan's text. Its prose is one paragraph with a figure, and three to which people add words. Below that it may
 * have rows: a list, a sentence with several tasks, a table with 序号, and costs with a 合计.
 */
import * as Y from 'yjs'
import { BODY, NODES } from '#shared/text/schema.ts'

export const FIRST_FIGURE = '20'
export const PARAGRAPHS = 4

export const PROSE = `全年新建兴趣小组${FIRST_FIGURE}个。\n\n组织春游。\n\n慰问职工。\n\n举办讲座。\n`

export const ROWS = `
## 一、月度安排

3月：

1. 举办陶艺课。
2. 开设烘焙班。

4月组织健步走，7月开展高温慰问，9月举办摄影展。

## 二、重点任务

|序号|时间|工作内容|负责人|经费|
|---|---|---|---|---|
|1|5月|举办篮球赛|王敏|100元|
|2|6月|召开读书会|||

## 三、经费预算

1. 办公用品1000元
2. 报刊订阅500元

合计1500元
`

/** The titles in `ROWS`. */
export const LIST = ['举办陶艺课', '开设烘焙班']
export const GRID = ['举办篮球赛', '召开读书会']
export const SENTENCE = ['组织健步走', '开展高温慰问', '举办摄影展']
export const COSTS = ['办公用品', '报刊订阅']

/** Each word is one character that occurs nowhere else, so no merge can split it or take it for another. */
export const wordAt = (index: number): string => String.fromCodePoint(0x82b1 + index)
export const wordsIn = (text: string): string[] => text.match(/[\u82b1-\u84ff]/gu) ?? []

/** The blocks above the first heading, and the others. */
export function partsOf(doc: Y.Doc): Record<'prose' | 'rest', Y.XmlElement[]> {
  const blocks = doc.getXmlFragment(BODY).toArray() as Y.XmlElement[]
  const heading = blocks.findIndex(({ nodeName }) => nodeName === NODES.heading)
  const end = heading < 0 ? blocks.length : heading
  return { prose: blocks.slice(0, end), rest: blocks.slice(end) }
}

export const paragraphsOf = (doc: Y.Doc): Y.XmlText[] =>
  partsOf(doc).prose.flatMap((block) => block.toArray() as Y.XmlText[])

/** The prose. */
export const textOf = (doc: Y.Doc): string =>
  paragraphsOf(doc)
    .map((paragraph) => paragraph.toJSON())
    .join('\n')

/** All digits of the prose, so that a doubled or half deleted figure shows. */
export const figureIn = (text: string): string => text.replaceAll(/\D/gu, '')

export function appendWord(doc: Y.Doc, paragraph: number, word: string): void {
  const text = paragraphsOf(doc)[paragraph]
  text?.insert(text.length, word)
}

export function deleteWord(doc: Y.Doc, word: string): void {
  const text = paragraphsOf(doc).find((paragraph) => paragraph.toJSON().includes(word))
  text?.delete(text.toJSON().indexOf(word), 1)
}

/** Replaces one digit of the figure, as the editor's diff does when 20 is typed over with 25. */
export function replaceDigit(doc: Y.Doc, place: number, digit: string): void {
  const [text] = paragraphsOf(doc)
  if (text === undefined) return
  const index = text.toJSON().search(/\d/u) + place
  doc.transact(() => {
    text.delete(index, 1)
    text.insert(index, digit)
  })
}
