/** For tests that prepare a plan through the API, or change the backend under an open page. */
import type { Page } from 'playwright-core'
import { expect, onTestFinished } from 'vitest'
import { PlanId } from '#shared/plan/ids.ts'
import { BODY } from '#shared/text/schema.ts'
import { post } from '../../harness/adoption.ts'
import type { Role } from './backend.ts'
import { backend, type MountedPlan, type MountOptions, mountPath } from './mount.ts'

/** Opens an existing plan. */
export const mountPlan = async (plan: string, options?: MountOptions): Promise<MountedPlan> =>
  (await mountPath(`/plan/${plan}`, options)).ready()

/** Sends a request as the chair, which must succeed. Returns its body. */
export async function asChair(method: string, path: string, body?: unknown): Promise<unknown> {
  const answer = await (await backend().user('chair')).send(method, path, body)
  expect(answer.said).toMatch(/^2/u)
  return answer.body
}

export const memberPath = async (role: Role): Promise<string> =>
  `/members/${(await (await backend().user(role)).me()).user.id}`

/** Gives another role to the user who joined with `role`. */
export const changeRole = async (role: Role, to: Role): Promise<unknown> =>
  asChair('PATCH', await memberPath(role), { role: to })

/** Until tomorrow. */
export async function startConsultation(plan: string): Promise<void> {
  const closesAt = Date.now() + 86_400_000
  const deadline = { date: new Date(closesAt).toISOString().slice(0, 10), closesAt }
  await post(await backend().user('chair'), PlanId.parse(plan), { kind: 'consultation-opened', deadline })
}

/** The plan's text on the server, as XML. */
export const storedText = (plan: string): Promise<string> =>
  backend().app.store.texts.read(PlanId.parse(plan), undefined, (doc) => doc.getXmlFragment(BODY).toJSON())

/** Like `page.route`, until the test ends. Pass requests on with `route.fallback()`. */
export async function intercept(page: Page, ...[url, handler]: Parameters<Page['route']>): Promise<void> {
  onTestFinished(() => page.unroute(url))
  await page.route(url, handler)
}

/** Downloads a file from the API as the chair. */
export async function serverFile(path: string): Promise<Buffer> {
  const { cookie } = await backend().user('chair')
  const response = await backend().app.hono.request(`/api${path}`, { headers: { cookie } }, {})
  return Buffer.from(await response.arrayBuffer())
}

/** Makes the page's IndexedDB writes fail as on a full disk, until the returned function is called or the test ends. */
export async function fillStorage({ page }: { page: Page }): Promise<() => Promise<void>> {
  const handle = await page.evaluateHandle(() => {
    const original = Object.getOwnPropertyDescriptors(IDBObjectStore.prototype)
    for (const method of ['add', 'put'] as const)
      IDBObjectStore.prototype[method] = () => {
        throw new DOMException('the disk is full', 'QuotaExceededError')
      }
    return () => void Object.defineProperties(IDBObjectStore.prototype, original)
  })
  const repair = (): Promise<void> => handle.evaluate((run) => run())
  onTestFinished(repair)
  return repair
}
