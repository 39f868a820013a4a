/** The global setup of the `browser` project: one server for all its files, each of which adds a committee. */
import { rmSync } from 'node:fs'
import type { TestProject } from 'vitest/node'
import { Server } from './relayProcess.ts'

type Address = { url: string; data: string }

declare module 'vitest' {
  interface ProvidedContext {
    sharedServer: Address
  }
}

export async function setup(project: TestProject): Promise<() => Promise<void>> {
  const server = await new Server().start()
  project.provide('sharedServer', { url: server.url, data: server.data })
  return () => server.remove()
}

/** A worker's handle on the shared server. */
export class SharedServer extends Server {
  constructor(address: Address) {
    super()
    rmSync(this.data, { recursive: true })
    Object.assign(this, address)
  }

  override stop(): Promise<never> {
    return Promise.reject(new Error('a test that stops the server needs its own'))
  }
}
