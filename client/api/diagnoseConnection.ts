import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { planApi } from '#shared/wire/routes/plans.ts'
import { call } from './call.ts'
import { ResponseError, NetworkError } from './errors.ts'

/** Browsers hide why a WebSocket handshake failed, so this asks over HTTP. Null if the plan is accessible. */
export async function diagnoseConnection(
  plan: PlanId,
  user: UserId,
): Promise<ResponseError | NetworkError | null> {
  try {
    await call(planApi.get, { params: { plan }, from: user })
    return null
  } catch (error) {
    if (error instanceof ResponseError || error instanceof NetworkError) return error
    throw error
  }
}
