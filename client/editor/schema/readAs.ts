import { Mark } from '@tiptap/core'
import { parseReadAs, READ_AS } from '#shared/plan/blocks/readAs.ts'
import { retypeMarked } from './retypeMarked.ts'

/** What a member said some words are (shared/plan/blocks/readAs.ts). Typing after them does not extend it. */
export const ReadAsMark = Mark.create({
  name: READ_AS,
  inclusive: false,
  keepOnSplit: false,
  addProseMirrorPlugins: () => [retypeMarked()],
  addAttributes: () => ({
    as: { default: 'checked', parseHTML: () => null },
    months: { default: '', parseHTML: () => null },
    key: { default: 0, parseHTML: () => null },
  }),
  parseHTML: () => [
    {
      tag: 'span[data-read-as]',
      getAttrs: ({ dataset: { readAs, months, key } }) =>
        parseReadAs({ as: readAs, months, key: Number(key) }) ?? false,
    },
  ],
  renderHTML: ({ mark: { attrs } }) => [
    'span',
    { 'data-read-as': attrs['as'], 'data-months': attrs['months'], 'data-key': attrs['key'] },
    0,
  ],
})
