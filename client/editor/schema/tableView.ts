import type { NodeViewRenderer, NodeViewRendererProps } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import type { Decoration, NodeView, ViewMutationRecord } from '@tiptap/pm/view'
import { plainSum, TOTAL_SHARES } from '#shared/plan/blocks/columns.ts'
import type { Orientation } from '#shared/plan/blocks/layout.ts'
import { asOneUndo } from '../yjs/undo.ts'
import { moveBorder, setShares, sharesOf } from './columnWidths.ts'

/** How near to a border the pointer must be, in pixels. */
const REACH = 4
/** Columns follow their content when typing pauses. */
const PAUSE_MS = 500

const orientationOf = (decorations: readonly Decoration[]): Orientation =>
  decorations.some(({ spec }) => 'orientation' in spec) ? 'landscape' : 'portrait'

/** Changes with the columns and their stored widths, but not with typing. */
const shapeOf = ({ firstChild }: Node): string =>
  firstChild?.children.map(({ attrs }) => `${attrs['colspan']} ${attrs['widths']}`).join() ?? ''

/**
 * A table whose column borders can be dragged. ProseMirror's own resizing stores pixels and widens the table, whereas
 * a printed table is as wide as the page.
 */
class TableView implements NodeView {
  readonly dom = Object.assign(document.createElement('div'), { className: 'tableWrapper' })
  private readonly table = this.dom.appendChild(document.createElement('table'))
  private readonly columns = this.table.appendChild(document.createElement('colgroup'))
  readonly contentDOM = this.table.appendChild(document.createElement('tbody'))
  private readonly props: NodeViewRendererProps
  private node: Node
  private orientation: Orientation
  private shares: number[] = []
  /** The column whose right border is under the pointer, or -1. */
  private border = -1
  private drag: AbortController | undefined
  private timer: ReturnType<typeof setTimeout> | undefined

  constructor(props: NodeViewRendererProps) {
    this.props = props
    this.node = props.node
    this.orientation = orientationOf(props.decorations)
    this.layOut()
    this.table.addEventListener('mousemove', (event) => this.hover(event))
    this.table.addEventListener('mousedown', (event) => this.startDrag(event))
  }

  private draw(shares: number[]): void {
    const total = plainSum(shares)
    const columns = shares.map((share) => {
      const column = document.createElement('col')
      column.style.width = `${(100 * share) / total}%`
      return column
    })
    if (shares.join() !== this.shares.join()) this.columns.replaceChildren(...columns)
    this.table.style.setProperty('--columns', `${shares.length}`)
    this.table.style.setProperty('--narrowest', `${Math.min(total, ...shares) / total}`)
    this.shares = shares
  }

  private layOut(): void {
    if (this.drag === undefined) this.draw(sharesOf(this.node, this.orientation))
  }

  private hover({ target, clientX, buttons }: MouseEvent): void {
    if (this.drag !== undefined) return
    const cell = target instanceof Element ? target.closest('td, th') : null
    const isOwn = cell?.closest('table') === this.table && buttons === 0 && this.props.view.editable
    const isNear = (edge: number): boolean => Math.abs(edge - clientX) <= REACH
    const box = isOwn ? cell.getBoundingClientRect() : null
    const borders =
      box && (isNear(box.left) || isNear(box.right)) ? [...this.columns.children].slice(0, -1) : []
    this.border = borders.findIndex((column) => isNear(column.getBoundingClientRect().right))
    this.table.classList.toggle('on-border', this.border >= 0)
  }

  private startDrag(start: MouseEvent): void {
    if (this.border < 0 || start.button !== 0) return
    start.preventDefault()
    start.stopPropagation()
    const { shares, border } = this
    const scale = TOTAL_SHARES / this.table.offsetWidth
    this.drag = new AbortController()
    const options = { signal: this.drag.signal }
    const move = ({ clientX }: MouseEvent): void =>
      this.draw(moveBorder(shares, border, (clientX - start.clientX) * scale))
    addEventListener('mousemove', move, options)
    addEventListener('mouseup', () => this.endDrag(shares), options)
  }

  private endDrag(before: readonly number[]): void {
    const { editor, view, getPos } = this.props
    this.drag?.abort()
    this.drag = undefined
    const position = getPos()
    // A colleague may have added or deleted a column meanwhile.
    const fits = sharesOf(this.node, this.orientation).length === before.length
    if (position !== undefined && view.editable && fits && before.join() !== this.shares.join()) {
      const { tr } = view.state
      setShares(tr, position, this.shares)
      asOneUndo(editor, () => view.dispatch(tr))
    }
    this.layOut()
  }

  update(node: Node, decorations: readonly Decoration[]): boolean {
    if (node.type !== this.node.type) return false
    const orientation = orientationOf(decorations)
    if (node === this.node && orientation === this.orientation) return true
    const isReshaped = orientation !== this.orientation || shapeOf(node) !== shapeOf(this.node)
    this.node = node
    this.orientation = orientation
    clearTimeout(this.timer)
    if (isReshaped) this.layOut()
    else this.timer = setTimeout(() => this.layOut(), PAUSE_MS)
    return true
  }

  ignoreMutation({ type, target }: ViewMutationRecord): boolean {
    return type !== 'selection' && !this.contentDOM.contains(target)
  }

  destroy(): void {
    clearTimeout(this.timer)
    this.drag?.abort()
  }
}

export const tableView: NodeViewRenderer = (props) => new TableView(props)
