/** The global setup of the `browser` project: one server for all its files, each of which adds a committee. */
import { appendFileSync, openSync, readFileSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { TestProject } from 'vitest/node'
import { z } from 'zod'
import { Server } from './relayProcess.ts'

const Address = z.object({ url: z.string(), origin: z.string(), data: z.string() })
type Address = z.infer<typeof Address>

declare module 'vitest' {
  interface ProvidedContext {
    sharedServer: Address
  }
}

const logFile = ({ data }: Server): string => join(data, 'test.log')

/** Logs to a file, which the workers can read. */
export class LoggedServer extends Server {
  override isForJourney = true
  private file: number | undefined

  protected override onLog(text: string): void {
    this.file ??= openSync(logFile(this), 'a')
    appendFileSync(this.file, text)
  }
}

/** GONGNI_TEST_SERVER names a LoggedServer that runs already, as the JSON of its address. */
export async function setup(project: TestProject): Promise<() => Promise<void>> {
  const running = process.env['GONGNI_TEST_SERVER']
  const own = running === undefined ? await new LoggedServer().start() : undefined
  project.provide('sharedServer', Address.parse(own ?? JSON.parse(running ?? '')))
  return async () => own?.remove()
}

/** A worker's handle on the shared server. */
export class SharedServer extends Server {
  constructor(address: Address) {
    super()
    rmSync(this.data, { recursive: true })
    Object.assign(this, address)
  }

  /** Returns a function that reads what was logged since this call, for other workers' tests too. */
  followLog(): () => string {
    const start = statSync(logFile(this)).size
    return () => readFileSync(logFile(this)).subarray(start).toString()
  }

  override stop(): Promise<never> {
    return Promise.reject(new Error('a test that stops the server needs its own'))
  }
}
