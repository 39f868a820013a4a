/**
 * Runs the commands of docs/develop/scripting.md and then of docs/develop/api.md in one shell. A JSON block is the
 * output of the block before it.
 */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, onTestFinished, test } from 'vitest'
import { z } from 'zod'
import { PlanId } from '#shared/plan/ids.ts'
import { resolveAnchor } from '#shared/text/anchors.ts'
import { Anchor } from '#shared/text/anchorSchema.ts'
import { searchTextOf } from '#shared/text/findQuote.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { docBlocks } from '../harness/docExample.ts'
import { source } from '../harness/programs.ts'
import { Server } from '../harness/relayProcess.ts'
import { storedDoc } from '../harness/testServer.ts'
import { findProgram } from '../system.ts'

const [CURL, JQ] = [findProgram('curl'), findProgram('jq')]
const canRun = process.platform !== 'win32' && CURL !== '' && JQ !== ''

const FOLDER = '../scratch'
const SEPARATOR = '-- end of block --'

const Event = z.object({ body: z.object({ anchor: Anchor }) })

/** The objects in jq's output or in a JSON block, where each starts a line. */
const objectsIn = (text: string, revive?: (key: string, value: unknown) => unknown): unknown[] =>
  text
    .split(/^(?=\{)/mu)
    .filter((part) => part.trim() !== '')
    .map((part) => JSON.parse(part, revive))

const anyId = (_key: string, value: unknown): unknown =>
  value === '…' ? expect.stringMatching(/^[\w-]+$/u) : value

/** What each command printed. */
async function runInShell(commands: string[], data: string): Promise<string[]> {
  const script = commands.join(`echo '${SEPARATOR}'\n`).replaceAll(FOLDER, `'${data}'`)
  const programs = `curl() { '${CURL}' "$@"; }; jq() { '${JQ}' "$@"; }\n`
  const options = { cwd: source(''), env: { ...process.env, GONGNI_ENV_FILE: '', no_proxy: '*' } }
  const { stdout } = await promisify(execFile)('sh', ['-ec', programs + script], options)
  return stdout.split(`${SEPARATOR}\n`)
}

test.runIf(canRun)('the examples give the answers shown, and comment on a section', async () => {
  const [start, ...blocks] = ['develop/scripting.md', 'develop/api.md'].flatMap(docBlocks)
  expect(start?.code).toBe(`npm start -- --data ${FOLDER}\n`)
  const server = await new Server().start()
  onTestFinished(() => server.remove())

  const steps = blocks.flatMap(({ language, code }, index) => {
    const next = blocks[index + 1]
    return language === 'sh' ? { code, shown: next?.language === 'json' ? next.code : '' } : []
  })
  const afterwards = ['printf %s "$PLAN"\n', 'curl -s -H "$AUTH" "$URL/events"\n']
  const printed = await runInShell([...steps.map(({ code }) => code), ...afterwards], server.data)
  const [plan, events = ''] = printed.splice(steps.length)
  expect(printed.map((text) => objectsIn(text))).toEqual(steps.map(({ shown }) => objectsIn(shown, anyId)))

  const [, { body }] = z.tuple([Event, Event, Event]).parse(JSON.parse(events))
  const { passages } = passagesOfDoc(await storedDoc(server, PlanId.parse(plan)))
  const heading = passages.findIndex(({ text }) => text === 'Calendar')
  expect(resolveAnchor(searchTextOf(passages), body.anchor, null)).toEqual({
    kind: 'section',
    block: passages[heading]?.block,
    passage: heading,
  })
})
