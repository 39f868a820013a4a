/** The global setup of the `browser` project: one server for all its files, each of which adds a committee. */
import { appendFileSync, openSync, readFileSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { TestProject } from 'vitest/node'
import { Server } from './relayProcess.ts'

type Address = { url: string; origin: string; data: string }

declare module 'vitest' {
  interface ProvidedContext {
    sharedServer: Address
  }
}

const logFile = ({ data }: Server): string => join(data, 'test.log')

/** Logs to a file, which the workers can read. */
class LoggedServer extends Server {
  override isForJourney = true
  private readonly file = openSync(logFile(this), 'a')

  protected override onLog(text: string): void {
    appendFileSync(this.file, text)
  }
}

export async function setup(project: TestProject): Promise<() => Promise<void>> {
  const server = await new LoggedServer().start()
  project.provide('sharedServer', { url: server.url, origin: server.origin, data: server.data })
  return () => server.remove()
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
