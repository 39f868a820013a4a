/** Searches all that each audience can get for secrets, and compares the result with the guide's privacy table. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { z } from 'zod'
import { createOffice } from './office.ts'
import type { Received } from './received.ts'
import { secretsByRow, WORDS } from './secrets.ts'

const SEES = '✓'

/** The rows of the table in a guide's part on privacy, with the header first. */
function privacyTable(guide: string, heading: string): string[][] {
  const text = readFileSync(join(import.meta.dirname, '../../../docs/use', guide), 'utf8')
  const [, part = ''] = text.split(`\n## ${heading}\n`)
  const [table = ''] = /^\|.*(?:\n\|.*)*/mu.exec(part) ?? []
  return table
    .split('\n')
    .filter((line) => !line.startsWith('|-'))
    .map((line) =>
      line
        .split('|')
        .slice(1, -1)
        .map((cell) => cell.trim()),
    )
}

const [HEADER = [], ...ROWS] = privacyTable('guide.en.md', 'Privacy')

/** The column of each caller. The guide says that a token reads what its role does. */
const COLUMNS: Record<string, string | null> = {
  chair: 'Chair',
  member: 'Member',
  'member token': 'Member',
  delegate: 'Delegate, reader',
  'delegate token': 'Delegate, reader',
  reader: 'Delegate, reader',
  'reader token': 'Delegate, reader',
  guest: 'Guest',
  federation: 'Federation',
  'public page': 'Public page',
  'calendar feed': null,
  nobody: null,
}

/** Where the guide's sentences say otherwise than the column. */
const EXCEPTIONS: Record<string, Record<string, boolean>> = {
  'calendar feed': { 'The adopted text: adoptedText': true },
  'member token': { 'The list of members: listed': false },
  'delegate token': { 'The list of members: listed': false },
  'reader token': { 'The list of members: listed': false },
}

const has = (places: string[]): unknown => expect.arrayContaining(places)
const marks = (rows: string[][]): string[][] => rows.map((row) => row.slice(1))
const Link = z.object({ url: z.string() })
const pathOf = ({ url }: z.infer<typeof Link>): string => new URL(url).pathname

/** Files take most of the time, so in CI only some callers ask for every format and paper. All call every route. */
const SWEEPS = [{ inFull: ['guest', 'reader', 'member'] }, { inFull: Object.keys(COLUMNS) }]

/** It only ends a hung test, so it is far above what a busy machine needs. */
const TIMEOUT_MS = 900_000

test.each(SWEEPS)(
  '[variant %$][J9][J11][J12][W20] words reach the audiences that the guide names, and no other',
  async ({ inFull }) => {
    const { chair, caller, callers, choices, hashes, device, plans, stamps } = await createOffice()
    const [page, feed] = [caller(), caller()]
    for (const { id } of [plans.adopted, plans.counted]) {
      const path = pathOf((await chair.send('GET', `/plans/${id}/publication`)).as(Link))
      for (const image of ['', ...hashes.map((hash) => `/${hash}`)]) await page.fetch('page', path + image)
    }
    for (const path of [`/plans/${plans.adopted.id}/calendar`, '/me/calendar'])
      await feed.fetch('feed', pathOf((await chair.send('POST', path)).as(Link)))

    for (const one of Object.values(callers)) {
      for (const { id, first } of Object.values(plans)) await one.sync(id, first)
      await one.openStamps(stamps, choices)
    }
    const few = { ...choices, format: ['xlsx', 'json'], report: [undefined], kind: ['bundle'] }
    for (const [name, one] of Object.entries(callers))
      await one.callRoutes(inFull.includes(name) ? choices : few)

    const everybody: Record<string, Received> = { ...callers, 'public page': page, 'calendar feed': feed }
    const secrets = secretsByRow(device)
    expect(ROWS.map(([what]) => what)).toEqual(Object.keys(secrets))
    const wrong: string[] = []
    for (const [name, received] of Object.entries(everybody))
      for (const row of ROWS)
        for (const [label, secret] of Object.entries(secrets[row[0] ?? ''] ?? {})) {
          const what = `${row[0]}: ${label}`
          const maySee = EXCEPTIONS[name]?.[what] ?? row[HEADER.indexOf(COLUMNS[name] ?? 'none')] === SEES
          const places = received.placesOf(secret)
          if (maySee && places.length === 0) wrong.push(`${name} does not find “${what}”`)
          if (!maySee && places.length > 0) wrong.push(`${name} finds “${what}” in ${places.join(', ')}`)
        }
    expect(wrong).toEqual([])

    // Each way in is searched, and no paper or bundle has an internal comment, whoever asks for it.
    const { member, guest, chair: head } = callers
    expect(member.placesOf(WORDS.deleted)).toEqual(
      has(['first sync', 'stock client', '/text/:plan/exchange', '/plans/:plan/versions/:seq']),
    )
    expect(member.placesOf(WORDS.deleted)).toEqual(has(['/plans/:plan/deletions', '/plans/:plan/plan']))
    expect(member.placesOf(WORDS.backlog)).toContain('broadcast')
    expect(member.placesOf(WORDS.draftNote)).toContain('catch-up')
    expect(member.placesOf(WORDS.draft)).toContain('stamp')
    expect(member.placesOf(WORDS.stamped)).toEqual(['stamp'])
    expect(member.placesOf(WORDS.sharedText)).toContain('stamp')
    expect(member.placesOf(WORDS.internal)).toContain('/search')
    expect(head.placesOf(WORDS.attachment)).toContain('/archives')
    expect(callers['member token'].placesOf(WORDS.internal)).toContain('mcp')
    expect(guest.placesOf(WORDS.consulted)).toEqual(
      has(['/search', '/plans/:plan/export/:format', '/plans/:plan/downloads']),
    )
    expect(member.placesOf(WORDS.internal)).toContain('/plans/:plan/export/:format')
    expect(member.placesOf(WORDS.internal)).not.toContain('papers')
    expect(member.placesOf(WORDS.consulted)).toContain('papers')
    for (const secret of [WORDS.internal, WORDS.attachmentName, WORDS.conflict])
      expect(member.placesOf(secret)).not.toContain('/plans/:plan/bundle')
  },
  TIMEOUT_MS,
)

test('both guides name the same audiences', () => {
  expect(marks(privacyTable('guide.zh-CN.md', '隐私').slice(1))).toEqual(marks(ROWS))
})
