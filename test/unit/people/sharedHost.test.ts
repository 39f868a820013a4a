import { expect, test } from 'vitest'
import { TestApp, Visitor } from '../../harness/testApp.ts'

/** One cookie jar for every port of a host. */
class Client {
  readonly jar = new Map<string, string>()

  async send(app: TestApp, method: string, path: string, body?: unknown): Promise<number> {
    const visitor = new Visitor(app)
    visitor.cookie = [...this.jar].map((pair) => pair.join('=')).join('; ')
    const answer = await visitor.send(method, path, body)
    for (const cookie of answer.headers.getSetCookie()) {
      const [name = '', value = ''] = cookie.split(/[=;]/u)
      if (value === '') this.jar.delete(name)
      else this.jar.set(name, value)
    }
    return answer.status
  }

  async found(app: TestApp): Promise<void> {
    const token = await app.store.startLinks.create(app.clock)
    expect(await this.send(app, 'POST', '/start', { token, committee: '一中工会', chair: '王敏' })).toBe(201)
  }
}

test('signing in and out on another port changes nothing here', async () => {
  const [real, sample] = [new TestApp(), new TestApp('http://127.0.0.1:9201')]
  const client = new Client()
  await client.found(real)
  await client.found(sample)
  const statuses = async () => [
    await client.send(real, 'GET', '/me'),
    await client.send(sample, 'GET', '/me'),
  ]
  expect(await statuses()).toEqual([200, 200])
  expect(client.jar.size).toBe(3)
  await client.send(sample, 'POST', '/logout')
  expect(await statuses()).toEqual([200, 401])
})

test('the shared cookie alone is valid, and then survives signing out of a copy of the server', async () => {
  const real = new TestApp()
  const chair = await real.chair()
  const copy = new TestApp('http://127.0.0.1:9201', real.snapshot())
  const client = new Client()
  client.jar.set('gongni', chair.cookie.slice('gongni='.length))
  expect(await client.send(real, 'GET', '/me')).toBe(200)
  expect(await client.send(copy, 'POST', '/logout')).toBe(200)
  expect([await client.send(real, 'GET', '/me'), await client.send(copy, 'GET', '/me')]).toEqual([200, 401])
  await client.send(real, 'POST', '/logout')
  expect(client.jar.size).toBe(0)
})
