import { getSchema } from '@tiptap/core'
import { expect, test, vi } from 'vitest'
import * as Y from 'yjs'
import { extensionsOf } from '../../../client/editor/extensions.ts'
import type { PlanSession } from '../../../client/sync/planSession.ts'
import { NODES } from '#shared/text/schema.ts'
import { NODE_RULES } from '#shared/text/validateNodes.ts'

// Globals that the editor needs at import time.
vi.hoisted(() => {
  vi.stubGlobal('localStorage', { getItem: () => null })
  vi.stubGlobal('addEventListener', () => undefined)
})

test('all body nodes may be empty and no attribute is required or validated, because an invalid node is deleted for everyone', () => {
  const { nodes, marks } = getSchema(extensionsOf({ doc: new Y.Doc() } as PlanSession, '李文'))
  expect(Object.keys(nodes).toSorted()).toEqual([...Object.values(NODES), 'text'].toSorted())
  const requiringContent = Object.values(nodes).filter(
    ({ spec, contentMatch }) => !contentMatch.validEnd || spec.content?.includes('+'),
  )
  // The root is not an element of the Yjs document, so it is never deleted.
  expect(requiringContent.map(({ name }) => name).filter((name) => name !== NODES.doc)).toEqual([])
  const strict = [...Object.values(nodes), ...Object.values(marks)].flatMap(({ name, spec }) =>
    Object.entries(spec.attrs ?? {})
      .filter(([, attribute]) => !('default' in attribute) || attribute.validate !== undefined)
      .map(([key]) => `${name}.${key}`),
  )
  expect(strict).toEqual([])
  // An attribute or child missing from the rules would be dropped by the JSON export.
  for (const { name, spec, contentMatch } of Object.values(nodes)) {
    if (name === NODES.doc || name === 'text') continue
    const children = Object.values(nodes).filter((type) => contentMatch.matchType(type) !== null)
    expect(new Set(NODE_RULES[name]?.attributes), name).toEqual(new Set(Object.keys(spec.attrs ?? {})))
    expect(new Set(NODE_RULES[name]?.children), name).toEqual(new Set(children.map((type) => type.name)))
  }
})
