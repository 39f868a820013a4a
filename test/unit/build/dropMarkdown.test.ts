import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { withoutMarkdown } from '../../../server/build/dropMarkdown.ts'

test('an extension loses its Markdown handlers, and nothing else', () => {
  const code = `({
    name: '列表',
    parseMarkdown: (token) => ({ type: token.type }),
    renderMarkdown(node) { return node.text },
    markdownTokenizer: { start: () => 0 },
    content: 'listItem*',
  })`
  expect({ ...runInNewContext(withoutMarkdown(code, 'index.js')) }).toEqual({
    name: '列表',
    content: 'listItem*',
  })
})
