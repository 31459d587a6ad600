from election_on_zookeeper import Environment


class Candidate:
    def __init__(self, environment: Environment) -> None:
        pass

    async def start(self) -> None:
        pass

    async def stop(self) -> None:
        pass
