import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { writeFeed } from '#shared/plugins/year/export/feed.ts'
import { exportPlan } from '#shared/documents/export/exportPlan.ts'

test('a feed or file without events still has the one component that RFC 5545 requires', async () => {
  const now = new Date(0)
  const file = await exportPlan({ id: 'plan', doc: new Y.Doc(), now }, 'ics', { year: 2027 })
  const feed = writeFeed([], { person: null, url: 'https://plans.example.org', now })
  for (const text of [feed, new TextDecoder().decode(file.bytes)])
    expect(text).toMatch(/\r\nBEGIN:VTIMEZONE\r\nTZID:UTC\r\n[^]+END:VTIMEZONE\r\nEND:VCALENDAR\r\n$/u)
})
