/** Output that never blocks the server. A click in a Windows console, Ctrl+S or a stalled pipe blocks every write. */
import { once } from 'node:events'
import { write, writeSync } from 'node:fs'
import { setTimeout as delay } from 'node:timers/promises'
import { Worker } from 'node:worker_threads'

/** Text beyond this backlog is dropped. */
export const MAX_BACKLOG_BYTES = 1024 * 1024
/** How often a full non-blocking pipe is tried again. */
const RETRY_MS = 100
/** How long stopping waits for the backlog. */
const FLUSH_MS = 2_000

/** Writes to a file descriptor in order, from the thread pool. */
export class QueuedOutput {
  /** Includes the bytes that are being written. */
  backlogBytes = 0
  private readonly fd: number
  private readonly queue: Buffer[] = []
  private writing: Promise<void> | null = null
  private retry: NodeJS.Timeout | undefined
  private dropped = 0

  constructor(fd: number) {
    this.fd = fd
  }

  write(text: string): void {
    const bytes = Buffer.from(text)
    if (this.backlogBytes + bytes.length > MAX_BACKLOG_BYTES) this.dropped += 1
    else {
      this.queue.push(bytes)
      this.backlogBytes += bytes.length
    }
    if (this.retry === undefined) this.start()
  }

  /** Whether a thread is inside a write. */
  get isWriting(): boolean {
    return this.writing !== null
  }

  /** Resolves when nothing more can be written for now. */
  async settled(): Promise<void> {
    while (this.writing !== null) await this.writing
  }

  /** For a process that is ending, and so cannot wait. */
  flushSync(): void {
    try {
      if (this.queue.length > 0) writeSync(this.fd, Buffer.concat(this.queue.splice(0)))
    } catch {
      // There is nowhere left to report it.
    }
  }

  private start(): void {
    if (this.writing !== null || this.queue.length === 0) return
    const bytes = Buffer.concat(this.queue.splice(0))
    this.writing = new Promise((resolve) =>
      write(this.fd, bytes, (error, count) => {
        const written = error === null ? count : 0
        this.writing = null
        this.backlogBytes -= written
        if (written < bytes.length) this.queue.unshift(bytes.subarray(written))
        // After another error, such as a full disk, the next line tries again.
        if (error === null) this.resume()
        else if (error.code === 'EAGAIN') this.retry ??= setTimeout(() => this.resume(), RETRY_MS).unref()
        resolve()
      }),
    )
  }

  private resume(): void {
    clearTimeout(this.retry)
    this.retry = undefined
    const { dropped } = this
    if (dropped === 0 || this.backlogBytes > 0) return this.start()
    this.dropped = 0
    const notice = { level: 40, time: new Date().toISOString(), dropped, msg: 'output was blocked' }
    return this.write(`${JSON.stringify(notice)}\n`)
  }
}

const stdout = new QueuedOutput(1)
export const stderr = new QueuedOutput(2)
const terminalWrites = new Set<Promise<unknown>>()
process.on('exit', () => stderr.flushSync())

/** A Windows console shows Chinese only through a terminal stream, which is synchronous. */
const WRITE_TO_TERMINAL = `new (process.getBuiltinModule('tty').WriteStream)(1)
  .write(process.getBuiltinModule('worker_threads').workerData)`

/** `console.log` for a running server. */
export function printLine(text: string): void {
  if (!process.stdout.isTTY) return stdout.write(`${text}\n`)
  const worker = new Worker(WRITE_TO_TERMINAL, { eval: true, execArgv: [], workerData: `${text}\n` })
  const done: Promise<unknown> = once(worker, 'exit')
    .catch(() => stdout.write(`${text}\n`))
    .finally(() => terminalWrites.delete(done))
  return void terminalWrites.add(done)
}

/** Ends the process once its output is written, or without it if that is blocked. */
export async function exitAfterOutput(code: number): Promise<never> {
  await Promise.race([Promise.all([stdout.settled(), stderr.settled(), ...terminalWrites]), delay(FLUSH_MS)])
  // `exit` would wait for the blocked thread.
  if (stdout.isWriting || stderr.isWriting || terminalWrites.size > 0) process.kill(process.pid, 'SIGKILL')
  return process.exit(code)
}
