/** A program with an API token, on an app in this process. */
import * as Y from 'yjs'
import { createApiToken } from '../../server/features/people/apiTokens.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import type { Plan } from '#shared/plan/plan.ts'
import type { Role } from '#shared/record/roles.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { PlanCreated } from '#shared/wire/api.ts'
import { TypedPlan } from '#shared/wire/routes/typedPlan.ts'
import type { RequestedRow } from '#shared/writing/requests/operationSchema.ts'
import { readText } from '#shared/writing/write.ts'
import { linesIn, planOf } from './operations.ts'
import { type Answer, newId, type TestApp, Visitor } from './testApp.ts'

/** A plan for 2027 with this body, as `planOf` reads it. */
export async function createPlan(chair: Visitor, body: string): Promise<PlanId> {
  const doc = new Y.Doc()
  const { front, blocks } = planOf(body)
  writeBlocks(doc, front, blocks)
  const first = Buffer.from(Y.encodeStateAsUpdate(doc)).toString('base64')
  return (await chair.send('POST', '/plans', { id: newId(), first })).as(PlanCreated).plan.id
}

/** The goal or item that has these words. */
export function rowWith({ goals, monthly }: Plan, words: string): RequestedRow {
  const row = [...monthly, ...goals].find(({ quote }) => quote.includes(words))
  if (row === undefined) throw new Error(`no row has ${words}`)
  return { block: row.block, kind: 'task' in row ? 'monthlyItem' : 'goal' }
}

export const storedLines = (app: TestApp, plan: PlanId): Promise<string[]> =>
  app.store.texts.read(plan, undefined, (doc) => linesIn(readText(blocksOfDoc(doc))))

export async function programOf(chair: Visitor, plan: PlanId, role: Role, name?: string) {
  const { app } = chair
  const made = await createApiToken(app.store, (await chair.me()).committee.id, role, app.clock, name)
  await app.store.apiTokens.bind(made.id, plan)
  const headers = { authorization: `Bearer ${made.token}` }
  const send = (method: string, path: string, body?: unknown): Promise<Answer> =>
    new Visitor(app).send(method, `/plans/${plan}${path}`, body, { headers })
  return {
    ...made,
    headers,
    send,
    read: async (): Promise<TypedPlan> => (await send('GET', '/plan')).as(TypedPlan),
    operate: (seq: number, operations: unknown[], more: object = {}): Promise<Answer> =>
      send('POST', '/operations', { seq, operations, ...more }),
  }
}
