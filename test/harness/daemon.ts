import { type ChildProcess, spawn, type SpawnOptions } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:net'

/**
 * Each worker has its own ports, below those that the system hands out. So nothing in the run takes one before its
 * server listens, or while that is stopped.
 */
const PORTS_PER_WORKER = 1000
const FIRST_PORT = 20_000 + (Number(process.env['VITEST_POOL_ID'] ?? 0) % 12) * PORTS_PER_WORKER
let nextPort = randomInt(PORTS_PER_WORKER)

export async function freePort(): Promise<number> {
  for (let tried = 0; tried < PORTS_PER_WORKER; tried++) {
    const port = FIRST_PORT + (nextPort++ % PORTS_PER_WORKER)
    const listener = createServer().listen(port, '127.0.0.1')
    if (!(await once(listener, 'listening').catch(() => null))) continue
    await once(listener.close(), 'close')
    return port
  }
  throw new Error(`no free port from ${FIRST_PORT} on`)
}

type Options = Pick<SpawnOptions, 'uid' | 'gid' | 'cwd'> & { ready: RegExp; stopSignal: NodeJS.Signals }

/** A system service as a child process that can be stopped and started again. */
export class Daemon {
  private readonly command: readonly string[]
  private readonly options: Options
  private child: ChildProcess | null = null

  constructor(command: readonly string[], options: Options) {
    this.command = command
    this.options = options
  }

  /** Resolves once its output matches `ready`. */
  async start(): Promise<this> {
    const [program = '', ...args] = this.command
    const { ready, stopSignal, ...options } = this.options
    const child = spawn(program, args, { ...options, env: {}, stdio: ['ignore', 'pipe', 'pipe'] })
    this.child = child
    const kill = (): boolean => child.kill(stopSignal)
    process.once('exit', kill)
    let output = ''
    await new Promise<void>((resolve, reject) => {
      child.once('error', reject).once('exit', () => {
        process.off('exit', kill)
        this.child = null
        reject(new Error(`${program} exited: ${output}`))
      })
      for (const stream of [child.stdout, child.stderr])
        stream.on('data', (bytes: Buffer) => {
          output = output.slice(-2_000) + bytes.toString()
          if (ready.test(output)) resolve()
        })
    })
    return this
  }

  pid(): number {
    if (this.child?.pid === undefined) throw new Error(`${this.command[0]} is not running`)
    return this.child.pid
  }

  async stop(): Promise<void> {
    if (this.child?.kill(this.options.stopSignal)) await once(this.child, 'exit')
  }
}
