import { type ESTree, parseSync, type Plugin, Visitor } from 'vite'

const isText = (node: ESTree.Argument | undefined): boolean =>
  node?.type === 'Literal' && typeof node.value === 'string'

/** Blanks each `.describe('…')` and `.meta({ … })`, so that positions in the code stay. */
export function withoutDescriptions(code: string, file: string): string {
  let result = code
  new Visitor({
    CallExpression({ callee, arguments: [first], end }) {
      if (callee.type !== 'MemberExpression' || callee.property.type !== 'Identifier') return
      const { name, start: nameStart } = callee.property
      if (!(name === 'describe' ? isText(first) : name === 'meta' && first?.type === 'ObjectExpression'))
        return
      const start = code.lastIndexOf('.', nameStart)
      result = result.slice(0, start) + code.slice(start, end).replace(/[^\n]/g, ' ') + result.slice(end)
    },
  }).visit(parseSync(file, code).program)
  return result
}

/** Only the OpenAPI document reads the schemas' descriptions, so the client need not download them. */
export const dropDescriptions = (): Plugin => ({
  name: 'gongni-drop-descriptions',
  apply: 'build',
  enforce: 'pre',
  transform: {
    filter: { id: { include: /\/shared\/.*\.ts$/, exclude: /node_modules/ }, code: /\.(describe|meta)\(/ },
    handler: (code, id) => ({ code: withoutDescriptions(code, id), map: null }),
  },
})
