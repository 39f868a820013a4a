import { Mark } from '@tiptap/core'
import { cssColour, isRedColour, scriptOf } from '#shared/reading/inputs/html/textStyle.ts'

const script = (name: 'superscript' | 'subscript', tag: string, key: string) =>
  Mark.create({
    name,
    excludes: 'superscript subscript',
    parseHTML: () => [
      { tag },
      { style: 'vertical-align', getAttrs: (value) => scriptOf(`vertical-align:${value}`) === name && null },
    ],
    renderHTML: () => [tag, 0],
    addKeyboardShortcuts() {
      return { [key]: () => this.editor.commands.toggleMark(name) }
    },
  })

export const Superscript = script('superscript', 'sup', 'Mod-.')
export const Subscript = script('subscript', 'sub', 'Mod-,')

export const RedText = Mark.create({
  name: 'red',
  parseHTML: () => [
    { tag: 'span.red-text' },
    { tag: 'font[color]', consuming: false, getAttrs: (font) => isRedColour(cssColour(font) ?? '') && null },
    { style: 'color', getAttrs: (value) => isRedColour(value) && null },
  ],
  renderHTML: () => ['span', { class: 'red-text' }, 0],
})
