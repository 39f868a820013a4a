/** One run of browser.py. */
import { type ChildProcess, spawn } from 'node:child_process'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { Readable } from 'node:stream'
import { expect, onTestFailed, onTestFinished, vi } from 'vitest'

/** The one for which Debian installs PyGObject. */
const PYTHON = '/usr/bin/python3'
/** The browser needs no graphics card, message bus or user settings. */
const NO_DESKTOP = {
  LANG: 'C.UTF-8',
  WEBKIT_DISABLE_COMPOSITING_MODE: '1',
  DBUS_SESSION_BUS_ADDRESS: 'disabled:',
  NO_AT_BRIDGE: '1',
  GSETTINGS_BACKEND: 'memory',
}
/** WebKit logs these for each hidden frame, for the test's IPv6 address, and while the server is off. */
const NOISE = /Blocked script execution|contains an invalid source|Connection refused|access control checks/u
const LINES_SHOWN = 30

type Command = 'goto' | 'evaluate' | 'addInitScript' | 'type' | 'click' | 'resize' | 'clearDatabases'
type Answer = { id: number; value?: unknown; error?: string }

/** A file's content, or '' if it went away after it was listed. */
export function readIfThere(file: string): string {
  try {
    return readFileSync(file, 'latin1')
  } catch {
    return ''
  }
}

function onLines(input: unknown, listener: (line: string) => void): void {
  if (input instanceof Readable) createInterface({ input }).on('line', listener)
}

export class BrowserProcess {
  private readonly child: ChildProcess
  private readonly waiting = new Map<number, (answer: Answer) => void>()
  private readonly log: string[] = []
  private lastId = 0

  constructor(home: string, display: string) {
    this.child = spawn(PYTHON, [join(import.meta.dirname, 'browser.py'), home], {
      // WebKit's processes join this group, so that they can be told from those of any other browser.
      detached: true,
      stdio: ['pipe', 'pipe', 'pipe', 'pipe'],
      env: { HOME: home, DISPLAY: display, ...NO_DESKTOP },
    })
    const [, stdout, stderr, answers] = this.child.stdio
    for (const output of [stdout, stderr]) onLines(output, (line) => NOISE.test(line) || this.log.push(line))
    onLines(answers, (line) => {
      const answer = JSON.parse(line) as Answer
      this.waiting.get(answer.id)?.(answer)
    })
    // A command that reaches a dead browser is answered below.
    this.child.stdin?.on('error', () => undefined)
    this.child.on('exit', () => {
      for (const [id, settle] of this.waiting) settle({ id, error: 'the browser has exited' })
    })
    onTestFailed(() =>
      console.error(`The end of WebKit's console:\n${this.log.slice(-LINES_SHOWN).join('\n')}`),
    )
    onTestFinished(() => this.kill())
  }

  async send<T>(command: Command, argument?: unknown): Promise<T> {
    if (!this.isRunning()) throw new Error('the browser has exited')
    const id = ++this.lastId
    this.child.stdin?.write(`${JSON.stringify({ id, command, argument })}\n`)
    const { value, error } = await new Promise<Answer>((resolve) => this.waiting.set(id, resolve))
    this.waiting.delete(id)
    if (error !== undefined) throw new Error(error)
    return value as T
  }

  /** The network process also holds IndexedDB. WebKit starts another when it needs one. */
  killNetworkProcess(): void {
    // Linux cuts a process's name to 15 characters.
    const found = this.processes().filter(({ name }) => name === 'WebKitNetworkPr')
    expect(found).toHaveLength(1)
    for (const { pid } of found) process.kill(pid, 'SIGKILL')
  }

  /** Closes the window, and waits until WebKit's processes have let go of the profile. */
  async quit(): Promise<void> {
    this.child.stdin?.end()
    await this.ended()
  }

  /** Also ends a browser that hangs. */
  private async kill(): Promise<void> {
    if (this.isRunning() && this.child.pid !== undefined) process.kill(-this.child.pid, 'SIGKILL')
    await this.ended()
  }

  private async ended(): Promise<void> {
    await vi.waitUntil(() => !this.isRunning() && this.processes().length === 0, 60_000)
  }

  private isRunning(): boolean {
    return this.child.exitCode === null && this.child.signalCode === null
  }

  /** WebKit's living processes in this browser's group. */
  private processes(): { pid: number; name: string }[] {
    return globSync('/proc/[0-9]*/stat').flatMap((file) => {
      const [, pid, name = '', group] =
        /^(\d+) \((WebKit\w+)\) [^Z] \d+ (\d+) /u.exec(readIfThere(file)) ?? []
      return Number(group) === this.child.pid ? [{ pid: Number(pid), name }] : []
    })
  }
}
