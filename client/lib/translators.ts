/**
 * A browser's translator replaces text nodes with its own. React still holds the old ones, so it would throw when it
 * removes one, and show a stale figure when it changes one. This puts them back just then, to be translated again.
 * Private API: React marks each node that it owns with a `__reactFiber` key.
 */
type Replaced = { text: Node; standIns: Node[] }

const isReacts = (node: Node): boolean => Object.keys(node).some((key) => key.startsWith('__reactFiber'))

/** The replaced text nodes of each element. A translator may join neighbours, so they come back together. */
const replacedIn = new WeakMap<Node, Replaced[]>()
const siblingsOf = new WeakMap<Node, Replaced[]>()

function putBack(text: Node): void {
  const all = siblingsOf.get(text)?.splice(0) ?? []
  for (const { text: own, standIns } of all) {
    const place = standIns.find(({ parentNode }) => parentNode !== null)
    if (own.parentNode === null) place?.parentNode?.insertBefore(own, place)
  }
  for (const standIn of all.flatMap(({ standIns }) => standIns)) standIn.parentNode?.removeChild(standIn)
}

function note(records: readonly MutationRecord[], observer: MutationObserver): void {
  let added: Set<Node> | undefined
  for (const { type, target, addedNodes, removedNodes, previousSibling, nextSibling } of records) {
    if (type === 'characterData' && target.parentNode === null) putBack(target)
    for (const text of removedNodes) {
      if (text.nodeType !== Node.TEXT_NODE || text.parentNode !== null || !isReacts(text)) continue
      const fresh = (added ??= new Set(records.flatMap((record) => [...record.addedNodes])))
      const inPlace = previousSibling ? previousSibling.nextSibling : target.firstChild
      const near = addedNodes.length > 0 ? [...addedNodes] : [previousSibling, inPlace, nextSibling]
      const standIns = near.flatMap((node) => (node && fresh.has(node) && !isReacts(node) ? [node] : []))
      if (standIns.length === 0) continue
      const all = replacedIn.get(target) ?? []
      all.push({ text, standIns })
      replacedIn.set(target, all)
      siblingsOf.set(text, all)
      observer.observe(text, { characterData: true })
    }
  }
}

/** Keeps every screen working and current while the browser translates the page. Call it before the first render. */
export function tolerateTranslators(): void {
  const observer = new MutationObserver(note)
  observer.observe(document.body, { childList: true, subtree: true })
  /** The child of `parent` that is or holds `node`. A translator may also wrap or drop a node. */
  const childAt = (parent: Node, node: Node): Node | null => {
    if (node.parentNode === parent) return node
    note(observer.takeRecords(), observer)
    if (node.parentNode === null) putBack(node)
    let child: Node | null = node
    while (child !== null && child.parentNode !== parent) child = child.parentNode
    return child
  }
  const removeChild = Reflect.get(Node.prototype, 'removeChild')
  const insertBefore = Reflect.get(Node.prototype, 'insertBefore')
  Node.prototype.removeChild = function <T extends Node>(this: Node, child: T): T {
    if (childAt(this, child) !== null) removeChild.call(child.parentNode, child)
    return child
  }
  Node.prototype.insertBefore = function <T extends Node>(this: Node, node: T, next: Node | null): T {
    insertBefore.call(this, node, next && childAt(this, next))
    return node
  }
}
