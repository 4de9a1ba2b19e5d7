"""A lock for the manual's asyncio driver. It never reports a loss, and renews without checking the owner."""

import asyncio
import uuid

from redis.asyncio import Redis

RELEASE = "if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('del', KEYS[1]) end"


class MyLock:
    def __init__(self, redis: Redis, name: str, ttl_ms: int) -> None:
        self.redis, self.key, self.ttl_ms, self.owner = redis, "lock:" + name, ttl_ms, uuid.uuid4().hex

    async def try_acquire(self) -> bool:
        if not await self.redis.set(self.key, self.owner, nx=True, px=self.ttl_ms):
            return False
        self.heartbeat = asyncio.create_task(self.renew())
        return True

    async def renew(self) -> None:
        while True:
            await asyncio.sleep(self.ttl_ms / 3000)
            await self.redis.pexpire(self.key, self.ttl_ms)

    async def release(self) -> None:
        self.heartbeat.cancel()
        await self.redis.eval(RELEASE, 1, self.key, self.owner)
