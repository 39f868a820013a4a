import { type AnyExtension, type Extensions, Mark, type NodeViewRenderer } from '@tiptap/core'
import { Collaboration, isChangeOrigin } from '@tiptap/extension-collaboration'
import { CollaborationCaret } from '@tiptap/extension-collaboration-caret'
import { Highlight } from '@tiptap/extension-highlight'
import { Table, TableCell, TableHeader, TableRow } from '@tiptap/extension-table'
import { UniqueID } from '@tiptap/extension-unique-id'
import { BulletList, ListItem, OrderedList } from '@tiptap/extension-list'
import { StarterKit } from '@tiptap/starter-kit'
import { frontOf } from '#shared/text/fromDoc.ts'
import { mayLink } from '#shared/text/mayLink.ts'
import { BODY, LINK, NODES } from '#shared/text/schema.ts'
import type { EditedText } from '../sync/planSession.ts'
import { Alignment } from './align/alignment.ts'
import { KEEPS_IDS } from './commands/replaceText.ts'
import { FindExtension } from './find/search.ts'
import { AutoLinks } from './input/addresses.ts'
import { TidyLists } from './input/tidyLists.ts'
import { Indent } from './format/indent.ts'
import { imageNode } from './image/imageNode.ts'
import { CutLines } from './paste/cutLines.ts'
import { newBlockId } from './schema/ids.ts'
import { ListKeys } from './input/listKeys.ts'
import { ChunkedLayout } from './layout/chunks.ts'
import { TabOut } from './input/tabOut.ts'
import { LineStart } from './input/lineStart.ts'
import { VirtualKeyboard } from './input/virtualKeyboard.ts'
import { planList } from './schema/lists.ts'
import { GoalNode, MonthlyItemNode, PlanHeading, SourceAttributes } from './schema/nodes.ts'
import { LocalCursor } from './yjs/localCursor.ts'
import { Pages } from './schema/pages.ts'
import { tableView } from './schema/tableView.ts'
import { RedText, Subscript, Superscript } from './schema/textFormats.ts'
import { ReadAsMark } from './schema/readAs.ts'
import { ColumnAttributes, lenientCell, TableEdges, WritableCells } from './schema/tables.ts'
import { PlanTitle } from './commands/title.ts'
import { KeepPeriod } from './readings/keepPeriod.ts'
import { TypedPlanExtension } from './readings/typedPlan.ts'
import { NoRemoteWrites } from './yjs/noRemoteWrites.ts'
import { WriteBlock } from './yjs/writeBlock.ts'

/** The id extension gives ids to what lacks them when a provider says `synced`; that would write on opening (RULES T3). */
const NEVER_SYNCED = { on: () => undefined, off: () => undefined }

/** Typed and pasted signs stay as they are, so no mark has Markdown's rules: 25元 * 40人 * 3次, __月__日. */
const withoutRules = (extension: AnyExtension): AnyExtension =>
  extension instanceof Mark
    ? extension.extend({ addInputRules: () => [], addPasteRules: () => [] })
    : extension

const Kit = StarterKit.extend({
  addExtensions() {
    return (this.parent?.() ?? []).map(withoutRules)
  },
})

/** Every node, and the behaviour that typing needs. No node has `+` content (shared/text/schema.ts, invariant 2). */
export const extensionsOf = (
  session: EditedText,
  name: string,
  imageView: NodeViewRenderer | null = null,
  isWordsOnly = false,
): Extensions => [
  Kit.configure({
    undoRedo: false,
    codeBlock: false,
    code: false,
    blockquote: false,
    horizontalRule: false,
    heading: false,
    bulletList: false,
    orderedList: false,
    listItem: false,
    trailingNode: false,
    link: {
      openOnClick: false,
      autolink: false,
      linkOnPaste: false,
      isAllowedUri: mayLink,
      HTMLAttributes: LINK,
    },
  }),
  PlanHeading.configure({ levels: [1, 2, 3, 4] }),
  SourceAttributes,
  GoalNode,
  MonthlyItemNode,
  Alignment,
  Indent,
  withoutRules(Highlight),
  Superscript,
  Subscript,
  RedText,
  Pages,
  planList(BulletList),
  planList(OrderedList),
  ListItem.extend({ content: 'block*' }),
  Table.extend({ content: 'tableRow*', addNodeView: () => tableView }),
  TableRow.extend({ content: '(tableCell | tableHeader)*' }),
  lenientCell(TableHeader),
  lenientCell(TableCell),
  imageNode(session.files, imageView),
  ColumnAttributes,
  ReadAsMark,
  WritableCells,
  TableEdges,
  UniqueID.configure({
    types: [
      NODES.heading,
      NODES.paragraph,
      NODES.goal,
      NODES.monthlyItem,
      NODES.image,
      NODES.listItem,
      NODES.tableCell,
      NODES.tableHeader,
    ],
    generateID: newBlockId,
    // Whoever made a block gave it its id; giving it here would write on opening (RULES T3).
    filterTransaction: (transaction) =>
      !isChangeOrigin(transaction) && transaction.getMeta(KEEPS_IDS) !== true,
  }),
  Collaboration.configure({ fragment: session.doc.getXmlFragment(BODY) }),
  WriteBlock,
  NoRemoteWrites,
  ChunkedLayout,
  LocalCursor.configure({ doc: session.doc }),
  // Others see the name and colour that the relay stamps; this is only what goes out.
  CollaborationCaret.configure({
    provider: { awareness: session.awareness, ...NEVER_SYNCED },
    user: { name, color: '#55524c' },
  }),
  TypedPlanExtension.configure({ front: () => frontOf(session.doc), isWordsOnly }),
  KeepPeriod,
  TidyLists,
  CutLines.configure({ text: isWordsOnly ? `${session.plan} suggested` : session.plan }),
  ListKeys,
  AutoLinks,
  FindExtension,
  PlanTitle,
  TabOut,
  LineStart,
  VirtualKeyboard,
]
