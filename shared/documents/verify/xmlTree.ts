import { SaxesParser } from 'saxes'
import { BadXml } from '#shared/reading/inputs/docx/xml.ts'

/** An element with its namespace resolved. The body's reader goes by local names, as Word does not. */
export type XmlNode = {
  name: string
  isWord: boolean
  attributes: Record<string, string>
  /** Attributes outside Word's namespace, by local name. */
  foreign: string[]
  children: XmlNode[]
  text: string
}

const WORD =
  /^http:\/\/(?:schemas\.openxmlformats\.org\/wordprocessingml\/2006|purl\.oclc\.org\/ooxml\/wordprocessingml)\/main$/u
const MAX_DEPTH = 500

/** Throws BadXml. */
export function parseTree(xml: string): XmlNode {
  const root: XmlNode = { name: '', isWord: true, attributes: {}, foreign: [], children: [], text: '' }
  const path = [root]
  const parser = new SaxesParser({ xmlns: true })
  const addText = (text: string): void => {
    const node = path.at(-1)
    if (node) node.text += text
  }
  parser.on('error', ({ message }) => {
    throw new BadXml(message)
  })
  parser.on('opentag', (tag) => {
    const all = Object.values(tag.attributes).filter(({ prefix }) => prefix !== 'xmlns')
    const node: XmlNode = {
      name: tag.local,
      isWord: WORD.test(tag.uri),
      attributes: Object.fromEntries(all.map(({ local, value }) => [local, value])),
      foreign: all.filter(({ uri }) => !WORD.test(uri)).map(({ local }) => local),
      children: [],
      text: '',
    }
    path.at(-1)?.children.push(node)
    if (path.push(node) > MAX_DEPTH) throw new BadXml('too deep')
  })
  parser.on('closetag', () => void path.pop())
  parser.on('text', addText)
  parser.on('cdata', addText)
  parser.write(xml).close()
  return root.children[0] ?? root
}

/** The node and everything in it, in document order. */
export function descendants(node: XmlNode, found: XmlNode[] = []): XmlNode[] {
  found.push(node)
  for (const child of node.children) descendants(child, found)
  return found
}

export const valAttributes = (nodes: readonly XmlNode[], name: RegExp): string[] =>
  nodes.flatMap((node) => (name.test(node.name) ? (node.attributes['val'] ?? []) : []))
