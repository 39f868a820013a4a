/** The official client, as an assistant's program uses it. */
import { Client, StreamableHTTPClientTransport } from '@modelcontextprotocol/client'
import { onTestFinished } from 'vitest'
import { z } from 'zod'

const Result = z.object({
  content: z.tuple([z.object({ text: z.string() })]),
  isError: z.boolean().optional(),
})

export const Table = z.object({
  seq: z.number(),
  rows: z.array(z.looseObject({ entry: z.unknown(), what: z.string(), owners: z.string().optional() })),
})

type Options = { fetch?: (url: string | URL, init?: RequestInit) => Promise<Response>; isModern?: boolean }

export async function connect(origin: string, token: string, { fetch, isModern = true }: Options = {}) {
  const client = new Client(
    { name: 'test', version: '1' },
    isModern ? { versionNegotiation: { mode: 'auto' } } : {},
  )
  const requestInit = { headers: { authorization: `Bearer ${token}` } }
  await client.connect(new StreamableHTTPClientTransport(new URL('/mcp', origin), { requestInit, fetch }))
  onTestFinished(() => client.close())
  const result = async (name: string, input: Record<string, unknown> = {}) =>
    Result.parse(await client.callTool({ name, arguments: input }))
  return {
    client,
    /** Throws if the tool refuses. */
    call: async (name: string, input?: Record<string, unknown>): Promise<unknown> => {
      const { content, isError } = await result(name, input)
      if (isError) throw new Error(content[0].text)
      return JSON.parse(content[0].text)
    },
  }
}
