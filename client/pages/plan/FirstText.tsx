import { createElement, type CSSProperties, type ReactNode, useMemo, useSyncExternalStore } from 'react'
import type * as Y from 'yjs'
import type { Block } from '#shared/plan/blocks/block.ts'
import { langOfBlocks } from '#shared/plan/blocks/lang.ts'
import { INDENT_EM, parseIndent } from '#shared/plan/blocks/layout.ts'
import { blockLabels, numberAttributes } from '#shared/plan/numbering/numbering.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { blocksOfDoc, frontOf } from '#shared/text/fromDoc.ts'
import { NODES } from '#shared/text/schema.ts'
import { type NodeJson, nodesOfBlocks } from '#shared/text/toNodes.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { isTypedListLine } from '../../editor/layout/listLine.ts'
import { isLong } from '../../editor/layout/longText.ts'
import { isWaitingForNetwork } from '../../lib/prefetch.ts'
import { Loading } from '../../ui/Loading.tsx'
import { type AppLocation, ShellPlaceholder } from './ShellHeader.tsx'
import '../../editor/sheet.css'

const TAGS: Readonly<Record<string, string>> = {
  [NODES.paragraph]: 'p',
  [NODES.goal]: 'p',
  [NODES.monthlyItem]: 'p',
  [NODES.bulletList]: 'ul',
  [NODES.orderedList]: 'ol',
  [NODES.listItem]: 'li',
  [NODES.tableRow]: 'tr',
  [NODES.tableHeader]: 'th',
  [NODES.tableCell]: 'td',
}

/** A node as the editor renders it, without what only the editor needs. */
function renderNode(node: NodeJson, key: number, number = '', isListLine = false): ReactNode {
  if (node.type === 'text') return node.text
  if (node.type === NODES.hardBreak) return <br key={key} />
  const children = (node.content ?? []).map((child, index) => renderNode(child, index))
  if (node.type === NODES.table)
    return (
      <table key={key}>
        <tbody>{children}</tbody>
      </table>
    )
  const isOwn = node.type === NODES.goal || node.type === NODES.monthlyItem
  const level = Number(node.attrs?.['level'] ?? 1)
  const isHeading = node.type === NODES.heading
  const textAlign = node.attrs?.['textAlign']
  const indent = parseIndent(node.attrs?.['indent'])
  return createElement(
    isHeading ? `h${level + 1}` : (TAGS[node.type] ?? 'p'),
    {
      key,
      ...(number === '' ? {} : numberAttributes(number)),
      style: { textAlign, marginLeft: indent === 0 ? undefined : `${indent * INDENT_EM}em` },
      'data-align': textAlign,
      ...(isListLine && { 'data-list-line': '' }),
      ...(isHeading ? { className: `level-${level}` } : {}),
      ...(node.attrs?.['rowspan'] == null ? {} : { rowSpan: node.attrs['rowspan'] }),
      ...(node.attrs?.['colspan'] == null ? {} : { colSpan: node.attrs['colspan'] }),
      ...(isOwn ? { className: `block-${node.type}`, 'data-block': node.type } : {}),
    },
    ...(children.length > 0 ? children : [<br key="empty" />]),
  )
}

/** All blocks with their numbers and month headings; lists and tables are grouped. */
function renderDoc(doc: Y.Doc): { title: string | undefined; lang: Plan['lang']; text: ReactNode[] } {
  const { front, blocks } = blocksOfDoc(doc)
  const labels = blockLabels(front, blocks)
  const text: ReactNode[] = []
  let together: Block[] = []
  const flush = (): void => {
    for (const node of nodesOfBlocks(together)) text.push(renderNode(node, text.length))
    together = []
  }
  for (const [index, block] of blocks.entries()) {
    if (block.list !== undefined || block.cell !== undefined) {
      together.push(block)
      continue
    }
    flush()
    const heading = labels[index]?.monthHeading.trim() ?? ''
    if (heading !== '')
      text.push(
        <div key={text.length} className="month-heading">
          {heading}
        </div>,
      )
    for (const node of nodesOfBlocks([block]))
      text.push(renderNode(node, text.length, labels[index]?.number, isTypedListLine(block)))
  }
  flush()
  return {
    title: blocks.find(({ kind, level }) => kind === 'heading' && level === 0)?.text,
    lang: langOfBlocks(blocks),
    text,
  }
}

/** Holds the place of the format bar and the outline until they have loaded. */
export const TEXT_PLACEHOLDER = (
  <>
    <div className="plan-tools" />
    <div className="plan-outline" />
  </>
)

/** The plan's text, readable while the editor is loading, in the editor's layout. */
export function FirstText({ doc, ...place }: AppLocation & { doc: Y.Doc }) {
  const { untitled } = useMessages(commonWords)
  const { title, lang, text } = useMemo(() => renderDoc(doc), [doc])
  const { letterhead, documentNumber } = frontOf(doc)
  const isWaiting = useSyncExternalStore(isWaitingForNetwork.subscribe, isWaitingForNetwork.get)
  return (
    <div className="plan-parts">
      <ShellPlaceholder {...place} title={title || untitled} lang={title ? lang : undefined} />
      {TEXT_PLACEHOLDER}
      <main className="plan-main" aria-busy tabIndex={0}>
        {isWaiting && <Loading className="note tone-info" />}
        <div className="sheet">
          {(letterhead ?? documentNumber) !== undefined && (
            <div className="masthead" style={{ '--characters': letterhead?.length } as CSSProperties}>
              <div className="masthead-letterhead">{letterhead}</div>
              <div className="masthead-documentNumber">{documentNumber}</div>
            </div>
          )}
          <div className="first-text" lang={lang} data-long={isLong(text.length)}>
            {text}
          </div>
        </div>
      </main>
    </div>
  )
}
