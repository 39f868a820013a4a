import { z } from 'zod'
import { readStoredJson, writeStoredJson } from '../../lib/storedJson.ts'

const KEY = 'gongni.1.request'

/** `until` is by this device's clock. */
const PendingRequest = z.object({
  token: z.string(),
  code: z.string(),
  name: z.string(),
  plan: z.string().optional(),
  until: z.number(),
})
export type PendingRequest = z.infer<typeof PendingRequest>

/** This browser's request to be let in. It outlives the page, because people close WeChat while they wait. */
export function loadRequest(): PendingRequest | null {
  const request = PendingRequest.safeParse(readStoredJson(KEY)).data
  return request !== undefined && request.until > Date.now() ? request : null
}

export const saveRequest = (request: PendingRequest | null): void => writeStoredJson(KEY, request)
