import { Redis } from 'ioredis'
import type { Logger } from 'pino'
import { parseUntrustedJson } from '#shared/plan/lib/parseJson.ts'
import { describeFailure } from '../../lib/serviceUrl.ts'
import { randomId } from '../../store/secrets.ts'
import { type Bus, BUS_VERSION, RelayHint } from './messages.ts'

const RETRY_MS = 500
/** A connection that answers nothing for this long is replaced. */
const TIMEOUT_MS = 5_000

const Messages = RelayHint.array()

/** Publishes on one Redis channel per installation. While Redis is down, messages are dropped. */
export class RedisBus implements Bus {
  private readonly relay = randomId()
  private readonly channel: string
  /** With RESP3, a subscribed connection can also publish. */
  private readonly redis: Redis
  private readonly log: Logger
  private readonly url: string
  private outbox: RelayHint[] = []
  private isDown = false

  constructor(url: string, epoch: string, log: Logger) {
    this.url = url
    this.log = log
    this.channel = `gongni:${BUS_VERSION}:${epoch}`
    this.redis = new Redis(url, {
      protocol: 3,
      lazyConnect: true,
      enableOfflineQueue: false,
      autoResubscribe: false,
      maxRetriesPerRequest: 0,
      connectTimeout: TIMEOUT_MS,
      socketTimeout: TIMEOUT_MS,
      keepAlive: TIMEOUT_MS,
      retryStrategy: () => RETRY_MS,
    })
    this.redis.on('error', this.reportOutage)
  }

  subscribe(onMessage: (message: RelayHint, relay: string) => void, onConnect: () => void): void {
    const subscribed = (): void => {
      this.isDown = false
      this.log.info('connected to Redis')
      onConnect()
    }
    this.redis.on('ready', () => this.redis.subscribe(this.channel).then(subscribed, this.reportOutage))
    this.redis.on('message', (_channel, payload) => {
      const sender = payload.slice(0, this.relay.length)
      if (sender === this.relay) return
      for (const message of this.parse(payload.slice(sender.length))) onMessage(message, sender)
    })
    this.redis.connect().catch(this.reportOutage)
  }

  /** The messages of one commit or tick share a Redis command. */
  publish(message: RelayHint): void {
    if (this.redis.status === 'ready' && this.outbox.push(message) === 1) queueMicrotask(() => this.flush())
  }

  close(): void {
    this.flush()
    this.isDown = true
    this.redis.disconnect()
  }

  private flush(): void {
    if (this.outbox.length === 0) return
    this.redis.publish(this.channel, this.relay + JSON.stringify(this.outbox)).catch(this.reportOutage)
    this.outbox = []
  }

  private parse(json: string): RelayHint[] {
    const hints = parseUntrustedJson(Messages, json)
    if (hints === null) this.log.warn('ignored a malformed message from Redis')
    return hints ?? []
  }

  private readonly reportOutage = (cause: unknown): void => {
    if (!this.isDown)
      this.log.warn(`${describeFailure('REDIS_URL', this.url, cause)}; polling the database until it works`)
    this.isDown = true
  }
}
