/** Collects what browsers and servers say during a test, to explain its failure. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import type { BrowserContext, Page } from 'playwright-core'

const contexts = new Map<BrowserContext, string>()
let contextCount = 0

/** Since the test began. */
export const diagnostics = {
  pageErrors: [] as string[],
  console: [] as string[],
  /** Reads each server's log, by its data folder. */
  serverLogs: new Map<string, () => string>(),
}

export function resetDiagnostics(): void {
  diagnostics.pageErrors = []
  diagnostics.console = []
  diagnostics.serverLogs.clear()
}

export function observe(context: BrowserContext): void {
  const device = `device${++contextCount}`
  const log = (line: string): void =>
    void diagnostics.console.push(`${new Date().toISOString()} ${device} ${line}\n`)
  contexts.set(context, device)
  context.on('close', () => contexts.delete(context))
  context.on('console', (message) => log(`${message.type()}: ${message.text()} (${message.location().url})`))
  context.on('weberror', (event) => {
    const error = event.error().stack || event.error().message
    diagnostics.pageErrors.push(error)
    log(`uncaught: ${error}`)
  })
}

/** The pool parks its idle pages there. */
const isInUse = (page: Page): boolean => !page.url().endsWith('/api/me')

/** For the failure's message, because a CI service may keep only the end of the output. */
export async function summarize(): Promise<string> {
  const pages = [...contexts.keys()].flatMap((context) => context.pages().filter(isInUse))
  const notices = pages
    .flatMap((page) => page.frames())
    .map(async (frame) => {
      const texts = frame
        .locator('[role=status], [role=alert], dialog[open]')
        .filter({ visible: true })
        .allInnerTexts()
      const shown = await Promise.race([texts.catch(String), setTimeout(5_000, 'no answer', { ref: false })])
      return `${frame.url()} ${JSON.stringify(shown)}`
    })
  return [...(await Promise.all(notices)), ...diagnostics.console.slice(-8)]
    .map((line) => line.trim().slice(0, 300))
    .join('\n')
}

/** Writes a screenshot of each open page, console.log and server.log. */
export async function saveDiagnostics(folder: string): Promise<void> {
  mkdirSync(folder, { recursive: true })
  const shots = [...contexts].flatMap(([context, device]) =>
    context
      .pages()
      .filter(isInUse)
      .map(async (page, tab) => {
        const file = `${device}-tab${tab + 1}.png`
        // A page that hangs or has crashed gives none.
        const outcome = await page
          .screenshot({ path: join(folder, file), timeout: 10_000 })
          .then(() => '', String)
        return `${file}: ${page.url()} ${outcome}\n`
      }),
  )
  writeFileSync(join(folder, 'console.log'), [...(await Promise.all(shots)), ...diagnostics.console].join(''))
  const logs = [...diagnostics.serverLogs].map(([data, read]) => `# ${data}\n${read()}\n`)
  writeFileSync(join(folder, 'server.log'), logs.join(''))
}
