/**
 * Fills in the Traditional Chinese of each `messages({ … })` from its Simplified Chinese. It converts the source's
 * literals, never what a message returns, so people's names stay as they were typed.
 */
import { Converter } from 'opencc-js/cn2t'
import { type ESTree, parseSync, type Plugin, Visitor } from 'vite'
import { GLOSSARY } from './glossary.ts'

type Edit = { start: number; end: number; text: string }

const HAN_OR_QUOTE = /[\p{Script=Han}“”‘’]+/gu
const TERMS = new RegExp(
  Object.keys(GLOSSARY)
    .toSorted((a, b) => b.length - a.length)
    .join('|'),
  'gu',
)
const toTaiwan = Converter({ from: 'cn', to: 'tw' })

/** Code is ASCII, so in source only literals and comments change. */
export const toTraditional = (source: string): string =>
  source.replaceAll(HAN_OR_QUOTE, (words) =>
    toTaiwan(words).replaceAll(TERMS, (term) => GLOSSARY[term] ?? term),
  )

const sourceOf = (code: string, { start, end }: ESTree.Span): string => code.slice(start, end)

function keyOf(code: string, property: ESTree.ObjectPropertyKind): string | null {
  return property.type === 'Property' ? sourceOf(code, property.key).replaceAll("'", '') : null
}

function find(code: string, node: ESTree.Expression, key: string | null): ESTree.ObjectProperty | undefined {
  if (node.type !== 'ObjectExpression') return undefined
  return node.properties.find((one): one is ESTree.ObjectProperty => key !== null && keyOf(code, one) === key)
}

/** The source of `simplified` in Traditional Chinese, with each entry of `override` in place of its own. */
function translate(code: string, simplified: ESTree.Expression, override?: ESTree.Expression): string {
  if (simplified.type !== 'ObjectExpression' || (override && override.type !== 'ObjectExpression'))
    return override ? sourceOf(code, override) : toTraditional(sourceOf(code, simplified))
  const entries = simplified.properties.map((property) => {
    if (property.type !== 'Property') throw new Error('A spread in messages cannot be translated.')
    const own = override && find(code, override, keyOf(code, property))
    return `${sourceOf(code, property.key)}: ${translate(code, property.value, own?.value)}`
  })
  return `{ ${entries.join(', ')} }`
}

export function addTraditional(code: string, file: string): string {
  const edits: Edit[] = []
  new Visitor({
    CallExpression({ callee, arguments: [all] }) {
      if (sourceOf(code, callee) !== 'messages' || all?.type !== 'ObjectExpression') return
      const simplified = find(code, all, 'zh-Hans')
      if (simplified?.value.type !== 'ObjectExpression')
        throw new Error(`${file}: zh-Hans must be an object literal.`)
      const override = find(code, all, 'zh-Hant')
      const entry = `'zh-Hant': ${translate(code, simplified.value, override?.value)}`
      edits.push(
        override === undefined
          ? { start: simplified.end, end: simplified.end, text: `, ${entry}` }
          : { start: override.start, end: override.end, text: entry },
      )
    },
  }).visit(parseSync(file, code).program)
  return edits.reduceRight((text, edit) => text.slice(0, edit.start) + edit.text + text.slice(edit.end), code)
}

export const traditional = (): Plugin => ({
  name: 'gongni-traditional',
  enforce: 'pre',
  transform: {
    filter: { id: { include: /\/client\/.*\.tsx?$/, exclude: /node_modules/ }, code: /\bmessages\(\{/ },
    handler: (code, id) => ({ code: addTraditional(code, id), map: null }),
  },
})
