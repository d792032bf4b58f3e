"""What the tests of machine learning share: a connection and comparisons."""
import getpass

import psycopg


def near(found, expected, tolerance):
    assert found is not None and abs(found - expected) <= tolerance, f"{found} is not within {tolerance} of {expected}"


def equal(found, expected):
    assert found == expected, f"found {found!r}, expected {expected!r}"


class Session:
    def __init__(self, cluster, user=None):
        host, port = cluster.sql_address()
        self.cluster = cluster
        self.connection = psycopg.connect(host=host, port=port, user=user or getpass.getuser(), dbname="tusk", autocommit=True)
        self.notices = []
        self.connection.add_notice_handler(lambda notice: self.notices.append(notice.message_primary))

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.connection.close()

    def run(self, statement, parameters=None):
        return self.connection.execute(statement, parameters)

    def rows(self, query, parameters=None):
        return self.run(query, parameters).fetchall()

    def value(self, query, parameters=None):
        [(value,)] = self.rows(query, parameters)
        return value

    def column(self, query):
        return [value for (value,) in self.rows(query)]

    def record(self, query):
        """The only row, by the names of its columns."""
        cursor = self.run(query)
        [row] = cursor.fetchall()
        return {column.name: value for column, value in zip(cursor.description, row, strict=True)}

    def names(self, query):
        return [column.name for column in self.run(query).description]

    def refuses(self, statement, code, words, at=None):
        """`at` is the text with which the statement continues at the error's position."""
        try:
            self.run(statement)
        except psycopg.Error as error:
            message = f"{error.diag.message_primary} {error.diag.message_hint}"
            assert error.sqlstate == code and words in message, f"{statement}: {error.sqlstate} {message}"
            rest = statement[int(error.diag.statement_position or len(statement) + 1) - 1:]
            assert at is None or (rest.startswith(at) and rest), f"{statement}: the error points to {rest!r}"
            return
        raise AssertionError(f"{statement} has not failed")
