import { setTimeout as delay } from 'node:timers/promises'
import type { Context } from 'hono'
import {
  MAX_DEVICES,
  MAX_EXCHANGES_PER_MINUTE,
  MAX_FRAME_BYTES,
  MAX_READER_FRAME_BYTES,
  MAX_VECTOR_BYTES,
} from '#shared/plan/validation/limits.ts'
import { mayWrite } from '#shared/record/permissions.ts'
import { type Exchange, readExchange, writeFrames } from '#shared/wire/exchange.ts'
import { ackFrame, MESSAGE, recordFrame } from '#shared/wire/messages.ts'
import { BINARY } from '#shared/wire/route.ts'
import { textApi } from '#shared/wire/routes/text.ts'
import type { Deps } from '../../features/deps.ts'
import { ApiError, malformed, refusedWith } from '../../lib/apiError.ts'
import { RateLimiter } from '../../ops/limits/rateLimiter.ts'
import { acquireResponseSlot } from '../../ops/limits/responseSlot.ts'
import { accessFrameFor } from '../../relay/connection/connectionState.ts'
import { exchange, isSyncStep1 } from '../../relay/transport/httpExchange.ts'
import { OUTDATED_PAGE, schemaFor } from '../../relay/transport/outdatedPage.ts'
import { offeredSchema } from '../../relay/transport/webSocket.ts'
import { planScope } from '../../store/record/journal.ts'
import { requireCaller, requirePathPlan } from './auth.ts'
import { readChunks } from './body.ts'
import { requireDiskQuota } from '../../features/plans/diskQuota.ts'
import type { Handle } from './router.ts'

/** An outdated page asks again at once, and would use up the rate limit that it needs after reloading. */
const OUTDATED_PAUSE_MS = 2_000

/** Sync over HTTP, for networks that block WebSockets (shared/wire/exchange.ts, RULES W16). */
export function exchangeRoutes(handle: Handle, deps: Deps): void {
  const { store, relay, epoch, now } = deps
  const rate = new RateLimiter(MAX_EXCHANGES_PER_MINUTE, now)
  const personRate = new RateLimiter(MAX_EXCHANGES_PER_MINUTE * MAX_DEVICES, now)

  const respond = async (c: Context, request: Exchange): Promise<Uint8Array[]> => {
    // Access may have changed while the body was arriving.
    const by = await requireCaller(deps, c)
    const plan = await requirePathPlan(deps, c, by)
    const schema = schemaFor(by.session, offeredSchema([request.protocol]))
    if (schema === null) throw new ApiError('old-schema')
    if (schema === OUTDATED_PAGE && request.epoch !== '') await delay(OUTDATED_PAUSE_MS)
    const asker = {
      plan: plan.id,
      person: { session: by.session, user: { id: by.user, name: by.name } },
      schema,
    }
    const isReadOnly = request.frames.every((frame) => isSyncStep1(frame) || frame[0] === MESSAGE.basis)
    const isOtherEpoch = request.epoch === '' ? !isReadOnly : request.epoch !== epoch
    const isUpToDate = isReadOnly && request.seq === plan.seq
    const mustNotSync = isOtherEpoch || schema === OUTDATED_PAGE
    if (mustNotSync || isUpToDate) {
      const standing = await store.permissions.of(plan.id, by.user, by.session, now())
      if (standing === null) throw new ApiError('not-allowed')
      const status = accessFrameFor(asker, standing, epoch)
      return mustNotSync ? [status] : [status, ackFrame(0, plan.seq)]
    }
    // Over quota, the room would defer the update silently, and a request cannot wait for that.
    if (!isReadOnly) requireDiskQuota(deps, by)
    const exchanged = await exchange(relay, asker, request.frames)
    if ('refusal' in exchanged)
      throw refusedWith(exchanged.refusal, { field: '', reason: 'Expected valid frames, with a sync step 1' })
    return exchanged.frames
  }

  handle(textApi.exchange, async ({ c, by, plan }) => {
    if (!rate.allows(by.session) || !personRate.allows(by.user)) throw new ApiError('too-many')
    const place = acquireResponseSlot(deps, c, by.user, by.session, plan.id)
    const chunks: Uint8Array[] = []
    const maxBytes = mayWrite(by.role, plan.stage) ? MAX_FRAME_BYTES : MAX_READER_FRAME_BYTES
    for await (const chunk of readChunks(c, maxBytes + MAX_VECTOR_BYTES)) {
      if (!place.addBuffered(chunk.byteLength)) throw new ApiError('too-large')
      chunks.push(chunk)
    }
    const frames = await respond(c, parseExchange(Buffer.concat(chunks)))
    place.clearBuffered()
    store.syncTimes.touch(plan.id, by.user, now())
    const journalHead = recordFrame(await store.journal.head(planScope(plan.id)))
    return c.body(writeFrames([...frames, journalHead]), 200, {
      'content-type': BINARY,
    })
  })
}

function parseExchange(bytes: Uint8Array): Exchange {
  try {
    return readExchange(bytes)
  } catch {
    throw malformed('', 'The exchange is truncated or has too many frames')
  }
}
