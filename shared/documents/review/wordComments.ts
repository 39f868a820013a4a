import { visitXml } from '#shared/reading/inputs/docx/xml.ts'
import type { CommentRange } from './wordBody.ts'

export type WordComment = {
  author: string
  text: string
  range: CommentRange | undefined
  parent?: WordComment | undefined
  done: boolean
}

const endOf = ({ from, text }: CommentRange): number => from + text.length

/** Without commentsExtended.xml's links, a reply is a comment on the same text as the one before it, or at its end. */
function follows({ range }: WordComment, { range: previous }: WordComment): boolean {
  if (!range || range.block !== previous?.block || endOf(range) !== endOf(previous)) return false
  return range.text + range.original === '' || range.from === previous.from
}

/** Reads comments.xml and commentsExtended.xml. */
export function readComments(
  xml: string | null,
  extended: string | null,
  ranges: ReadonlyMap<string, CommentRange>,
): WordComment[] {
  const comments: WordComment[] = []
  const byParagraph = new Map<string | undefined, WordComment>()
  let isText = false
  const write = (text: string): void => {
    const comment = comments.at(-1)
    if (comment) comment.text += text
  }
  visitXml(xml, {
    open: ({ name, attributes: { id = '', author = '', paraId, val } }) => {
      isText = name === 't'
      if (name === 'comment') comments.push({ author, text: '', range: ranges.get(id), done: false })
      if (name === 'p' || name === 'br') write('\n')
      if (name === 'tab' && val === undefined) write('\t')
      const comment = comments.at(-1)
      if (comment && paraId) byParagraph.set(paraId, comment)
    },
    close: () => void (isText = false),
    text: (text) => write(isText ? text : ''),
  })
  visitXml(extended, {
    open: ({ attributes: { paraId, paraIdParent, done } }) => {
      const comment = byParagraph.get(paraId)
      if (comment)
        Object.assign(comment, {
          parent: byParagraph.get(paraIdParent),
          done: done === '1' || done === 'true',
        })
    },
  })
  // LibreOffice 7.4 saves no reply links, so in a file without any, comments on the same words form one thread.
  const isLinked = comments.some(({ parent }) => parent)
  for (const [index, comment] of comments.entries()) {
    comment.text = comment.text.trim()
    const previous = comments[index - 1]?.parent ?? comments[index - 1]
    if (!isLinked && previous && follows(comment, previous)) comment.parent = previous
  }
  return comments
}
