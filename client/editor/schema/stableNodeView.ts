import { DOMSerializer, type Node } from '@tiptap/pm/model'
import type { NodeView } from '@tiptap/pm/view'

function elementOf(node: Node): HTMLElement {
  const spec = node.type.spec.toDOM?.(node)
  const { dom } = DOMSerializer.renderSpec(document, spec ?? ['p', 0])
  return dom instanceof HTMLElement ? dom : document.createElement('p')
}

/**
 * A node view that keeps its DOM when attributes change. Re-rendering would end an IME composition and duplicate its
 * text (RULES T6).
 */
export function stableNodeView({ node: first }: { node: Node }): NodeView {
  const dom = elementOf(first)
  let node = first
  return {
    dom,
    contentDOM: dom,
    update: (next) => {
      if (next.type !== node.type) return false
      if (!next.sameMarkup(node)) {
        const [rendered, nextElement] = [elementOf(node), elementOf(next)]
        // Patch only changed attributes: decorations set their own.
        for (const name of new Set([...rendered.getAttributeNames(), ...nextElement.getAttributeNames()])) {
          const value = nextElement.getAttribute(name)
          // The stored number has the name of the decoration that shows it, and may differ from it.
          if (value === rendered.getAttribute(name) || name === 'data-number') continue
          if (value === null) dom.removeAttribute(name)
          else dom.setAttribute(name, value)
        }
      }
      node = next
      return true
    },
  }
}
