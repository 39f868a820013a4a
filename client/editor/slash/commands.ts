import type { Editor } from '@tiptap/core'
import { NODES } from '#shared/text/schema.ts'
import { editorWords } from '../messages/editor.ts'
import { fileWords } from '../../ui/files/messages.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { makeTitle } from '../commands/title.ts'
import { toggleList } from '../commands/toggleList.ts'
import { pickImage } from '../image/insertImages.ts'

/** A menu entry. `label` is in the interface language, and `names` are search aliases. */
export type SlashCommand = {
  id: string
  label: string
  names: readonly string[]
  run: (editor: Editor) => unknown
}

const HEADING_NAMES = [
  'yijibiaoti yjbt h1 heading1',
  'erjibiaoti ejbt h2 heading2',
  'sanjibiaoti sjbt h3 heading3',
  'sijibiaoti sjbt h4 heading4',
]
const CHINESE_NAMES = ['一级标题', '二级标题', '三级标题', '四级标题']

/** A command that converts the cursor's block to `type`. */
const blockCommand = (type: string, label: string, names: string, attributes = {}): SlashCommand => ({
  id: type,
  label,
  names: names.split(' '),
  run: (editor) => editor.chain().focus().setNode(type, attributes).run(),
})

/** Moves the cursor into the first header cell at or after `from`. */
function selectFirstCell(editor: Editor, from: number): void {
  let cell: number | null = null
  editor.state.doc.nodesBetween(from, editor.state.doc.content.size, (node, position) => {
    if (cell === null && node.type.name === NODES.tableHeader) cell = position
    return cell === null
  })
  if (cell !== null) editor.commands.setTextSelection(cell + 2)
}

/** All commands, in the order of the menu. */
export function commands(): SlashCommand[] {
  const words = messagesNow(editorWords)
  return [
    ...words.heading.map((label, index) => ({
      ...blockCommand(NODES.heading, label, `${HEADING_NAMES[index]} ${CHINESE_NAMES[index]}`, {
        level: index + 1,
        number: null,
      }),
      id: `heading${index + 1}`,
    })),
    {
      id: 'title',
      label: words.title,
      names: 'biaoti bt jihuamingcheng jhmc title name 标题 標題 计划名称 計畫名稱'.split(' '),
      run: makeTitle,
    },
    blockCommand(NODES.goal, words.goal, 'mubiao mb goal 目标 目標'),
    blockCommand(NODES.monthlyItem, words.monthlyItem, 'yuedugongzuo ydgz yuecheng yc monthly item 月程'),
    blockCommand(NODES.paragraph, words.paragraph, 'zhengwen zw text paragraph 正文 內文'),
    {
      id: 'bulletList',
      label: words.bulletList,
      names: 'xiangmuliebiao xmlb bullet list 项目列表'.split(' '),
      run: (editor) => editor.chain().focus().command(toggleList(NODES.bulletList)).run(),
    },
    {
      id: 'orderedList',
      label: words.orderedList,
      names: 'bianhaoliebiao bhlb numbered list 编号列表'.split(' '),
      run: (editor) => editor.chain().focus().command(toggleList(NODES.orderedList)).run(),
    },
    {
      id: 'table',
      label: words.table,
      names: 'biaoge bg table 表格'.split(' '),
      run: (editor) => {
        const start = editor.state.selection.$from.before(1)
        editor.chain().focus().insertTable({ rows: 3, cols: 3, withHeaderRow: true }).run()
        selectFirstCell(editor, start)
      },
    },
    {
      id: 'image',
      label: messagesNow(fileWords).image,
      names: 'tupian tp image picture photo 图片 圖片 照片'.split(' '),
      run: pickImage,
    },
  ]
}

/** The commands that turn a line of text into another kind of block. */
export const conversions = (): SlashCommand[] =>
  commands().filter(({ id }) => id !== 'table' && id !== 'image')

/** Matches a substring of the label or a prefix of an alias. */
export function findCommands(query: string): SlashCommand[] {
  const wanted = query.trim().toLowerCase()
  return commands().filter(
    ({ label, names }) =>
      label.toLowerCase().includes(wanted) || names.some((name) => name.startsWith(wanted)),
  )
}
