"""A gRPC client for the benchmarks that time single etcd requests. Load comes from grpc_load.c, which needs less CPU.

The messages are so simple that they are encoded here, with the field numbers of etcd's rpc.proto.
"""

import functools
import importlib
import subprocess
import sys
from pathlib import Path
from typing import Any

REQUIREMENT = "grpcio==1.86.1"
ENVIRONMENT = Path(__file__).resolve().parent.parent / ".build" / f"grpcio-{sys.implementation.cache_tag}"


@functools.cache
def load_grpc() -> Any:
    """Imports grpcio, and installs it from PyPI first if necessary. Debian's package works only with Debian's Python."""
    packages = ENVIRONMENT / REQUIREMENT
    if not packages.exists():
        subprocess.run([sys.executable, "-m", "venv", ENVIRONMENT], check=True)
        pip = [ENVIRONMENT / "bin" / "pip", "install", "--quiet", "--disable-pip-version-check"]
        subprocess.run([*map(str, pip), f"--target={packages}", REQUIREMENT], check=True)
    sys.path.insert(0, str(packages))
    return importlib.import_module("grpc")


def varint(value: int) -> bytes:
    return bytes([value]) if value < 128 else bytes([value % 128 + 128]) + varint(value // 128)


def field(number: int, value: int | bytes) -> bytes:
    if isinstance(value, int):
        return varint(number * 8) + varint(value)
    return varint(number * 8 + 2) + varint(len(value)) + value


class EtcdClient:
    """One connection to one node. A call that fails raises ConnectionError."""

    def __init__(self, url: str, timeout: float = 30) -> None:
        self._grpc, self._timeout = load_grpc(), timeout
        # By default, channels to one address share a connection, and follow the environment's proxy.
        options = [("grpc.use_local_subchannel_pool", 1), ("grpc.enable_http_proxy", 0)]
        self._channel = self._grpc.insecure_channel(f"ipv4:{url.removeprefix('http://')}", options)

    def close(self) -> None:
        self._channel.close()

    def put(self, key: bytes, value: bytes) -> None:
        self._call("KV/Put", field(1, key) + field(2, value))

    def create(self, key: bytes, value: bytes) -> bool:
        """Stores the value if the key is absent, and returns whether it was."""
        # The target is CREATE, and create_revision is 0.
        is_absent = field(2, 1) + field(3, key) + field(5, 0)
        request_put = field(2, field(1, key) + field(2, value))
        response = self._call("KV/Txn", field(1, is_absent) + field(2, request_put))
        # `succeeded` follows the header, which is short enough for a length of one byte.
        return response[2 + response[1] :].startswith(field(2, True))

    def _call(self, method: str, message: bytes) -> bytes:
        try:
            return bytes(self._channel.unary_unary(f"/etcdserverpb.{method}")(message, timeout=self._timeout))
        except self._grpc.RpcError as error:
            raise ConnectionError(f"etcd answered {error.code().name}: {error.details()}") from None
