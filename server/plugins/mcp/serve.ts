/** Answers one request with the official SDK. */
import { type CallToolResult, createMcpHandler, McpServer } from '@modelcontextprotocol/server'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { actOnPlan } from '../../features/plans/access.ts'
import { ApiError } from '../../lib/apiError.ts'
import { withFlatSchema } from './flatSchema.ts'
import { type ToolCaller, MCP_INSTRUCTIONS, type McpTool, TOOLS } from './tools.ts'

export type Asker = Omit<ToolCaller, 'plan'> & { plan: ToolCaller['plan']['id'] }

/** The version of the tools. */
const SERVER = { name: 'gongni', version: '1' }

const ADVICE: Partial<Record<RefusalCode, string>> = {
  malformed: 'Nothing was stored. Correct this, and send the whole call again.',
  'not-allowed': 'This token may only read.',
  'plan-frozen': 'The plan is at a vote or adopted, and takes no more comments or suggestions.',
  'consultation-closed': 'The deadline for comments has passed.',
  'text-changed': 'Somebody has edited these blocks since `seq`. Read again.',
  'too-many': 'Wait a minute.',
  'too-large': 'Send less at a time.',
}

/** The tools' names for the fields of a comment's event. */
const ARGUMENTS: Record<string, string> = {
  'body.anchor.block': 'block',
  'body.anchor.quote': 'quote',
  'body.suggestion': 'wording',
}

const json = (value: object): CallToolResult => ({ content: [{ type: 'text', text: JSON.stringify(value) }] })

async function call({ deps, by, plan: id }: Asker, tool: McpTool, input: unknown): Promise<CallToolResult> {
  try {
    // The token or the plan may have gone while the body was arriving.
    const plan = await actOnPlan(deps, by, id, async (_caller, record) => record)
    return json(await tool.run({ deps, by, plan }, input as never))
  } catch (cause) {
    if (!(cause instanceof ApiError)) deps.ops.fault(cause)
    const { code, details } = cause instanceof ApiError ? cause : new ApiError('server-fault')
    const { invalid, fields } = details
    const field = invalid && (ARGUMENTS[invalid.field] ?? invalid.field)
    return {
      ...json({ refusal: code, ...(fields ?? { field, reason: invalid?.reason }), advice: ADVICE[code] }),
      isError: true,
    }
  }
}

function serverFor(asker: Asker): McpServer {
  const capabilities = { tools: { listChanged: false } }
  const server = new McpServer(SERVER, { instructions: MCP_INSTRUCTIONS, capabilities })
  for (const [name, tool] of Object.entries(TOOLS)) {
    const annotations = {
      readOnlyHint: name.startsWith('read_'),
      destructiveHint: false,
      idempotentHint: true,
      openWorldHint: false,
    }
    server.registerTool(
      name,
      { description: tool.description, inputSchema: withFlatSchema(tool.input), annotations },
      (input) => call(asker, tool, input),
    )
  }
  return server
}

export const serveMcp = (asker: Asker, raw: Request, parsedBody: unknown): Promise<Response> =>
  // A subscription would outlive its token, and there is nothing to subscribe to.
  createMcpHandler(() => serverFor(asker), { maxSubscriptions: 0 }).fetch(raw, { parsedBody })
